package io.macula.gossip.distribution.link;

import java.net.InetAddress;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Checks a host against the DNS names and IP addresses in the subject alternative names
 * of a peer's certificate (RFC 9525). The accepting side needs this class because the JDK
 * verifies only the host names of servers.
 */
final class CertificateHosts {

	private static final int DNS_NAME = 2;

	private static final int IP_ADDRESS = 7;

	private CertificateHosts() {
	}

	/**
	 * Check that the peer's certificate covers the host in its node name.
	 * @param session the TLS session in which the peer presented its certificate
	 * @param host the host
	 * @return the reason for rejecting the peer, or {@code null} if the certificate
	 * matches
	 */
	static @Nullable String rejectionReason(SSLSession session, String host) {
		try {
			Certificate certificate = session.getPeerCertificates()[0];
			List<String> hosts = hosts((X509Certificate) certificate);
			return (hosts.stream().anyMatch((each) -> matches(each, host))) ? null
					: "the remote node's certificate is for %s, not for its host '%s'"
						.formatted(LogText.sanitize(hosts.toString()), host);
		}
		catch (SSLPeerUnverifiedException | CertificateParsingException ex) {
			return "the remote node has no certificate for its host '%s': %s".formatted(host,
					LogText.sanitize(ex.getMessage()));
		}
	}

	private static List<String> hosts(X509Certificate certificate) throws CertificateParsingException {
		List<String> hosts = new ArrayList<>();
		Collection<List<?>> names = certificate.getSubjectAlternativeNames();
		if (names != null) {
			for (List<?> name : names) {
				if (name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS)) {
					hosts.add(name.get(1).toString());
				}
			}
		}
		return hosts;
	}

	/**
	 * Return whether a name from a certificate matches a host.
	 * @param name an IP address, or a DNS name whose first label may be {@code *}
	 * @param host the host
	 * @return whether they match
	 */
	static boolean matches(String name, String host) {
		InetAddress address = IpLiteral.parse(host);
		InetAddress other = IpLiteral.parse(name);
		if (address != null || other != null) {
			return address != null && other != null && Arrays.equals(address.getAddress(), other.getAddress());
		}
		String wanted = host.toLowerCase(Locale.ROOT);
		String given = name.toLowerCase(Locale.ROOT);
		if (given.startsWith("*.") && given.indexOf('.', 2) > 0) {
			int dot = wanted.indexOf('.');
			return dot > 0 && wanted.substring(dot).equals(given.substring(1));
		}
		return wanted.equals(given);
	}

}
