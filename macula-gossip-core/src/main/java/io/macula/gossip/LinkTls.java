package io.macula.gossip;

import java.util.List;

import javax.net.ssl.SSLContext;

/**
 * TLS configuration for links, compatible with OTP's {@code -proto_dist inet_tls}. The
 * cookie still determines which nodes may connect. The context's trust managers determine
 * which certificates are trusted.
 *
 * @param context the SSL context, with this node's certificate and the certificates that
 * it trusts
 * @param clientCertificates whether nodes that connect to this node must present a
 * trusted certificate
 * @param protocols the TLS versions to use, such as {@code TLSv1.3}; empty for the JDK's
 * defaults
 * @param ciphers the cipher suites to use; empty for the JDK's defaults
 * @param verifyHost whether the other node's certificate must match the host in its node
 * name, regardless of which side connects. If {@code false}, any certificate from the
 * same authority is accepted.
 */
public record LinkTls(SSLContext context, boolean clientCertificates, List<String> protocols, List<String> ciphers,
		boolean verifyHost) {

	/**
	 * Create settings.
	 * @throws IllegalArgumentException if {@code verifyHost} is set without {@code
	 * clientCertificates}
	 */
	public LinkTls {
		if (verifyHost && !clientCertificates) {
			throw new IllegalArgumentException("Host verification requires client certificates");
		}
		protocols = List.copyOf(protocols);
		ciphers = List.copyOf(ciphers);
	}

	/**
	 * Create settings that use the JDK's default protocols and cipher suites and require
	 * certificates from both sides, without host verification.
	 * @param context the SSL context
	 */
	public LinkTls(SSLContext context) {
		this(context, true, List.of(), List.of(), false);
	}

}
