package io.macula.gossip.distribution.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;

import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;

import org.jspecify.annotations.Nullable;

/**
 * Presents the identity that the dialling side names in its server name indication, so
 * that nodes link with any cookie that they have in common. Immutable.
 */
final class DerivedKeyManager extends X509ExtendedKeyManager {

	private static final String KEY_TYPE = "EdDSA";

	private final Map<String, DerivedIdentity> identities;

	/**
	 * Create a key manager.
	 * @param identities the identities by their names, this node's own first
	 */
	DerivedKeyManager(Map<String, DerivedIdentity> identities) {
		this.identities = identities;
	}

	@Override
	public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
		return List.of(keyTypes).contains(KEY_TYPE) ? choose(((SSLSocket) socket).getSSLParameters().getServerNames())
				: null;
	}

	@Override
	public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, Socket socket) {
		return (keyType.equals(KEY_TYPE)
				&& ((SSLSocket) socket).getHandshakeSession() instanceof ExtendedSSLSession session)
						? choose(session.getRequestedServerNames()) : null;
	}

	/**
	 * There is no name if the application has turned off {@code jsse.enableSNIExtension}.
	 */
	private @Nullable String choose(@Nullable List<SNIServerName> names) {
		if (names == null || names.isEmpty()) {
			return this.identities.keySet().iterator().next();
		}
		return (names.get(0) instanceof SNIHostName name && this.identities.containsKey(name.getAsciiName()))
				? name.getAsciiName() : null;
	}

	@Override
	public X509Certificate @Nullable [] getCertificateChain(String alias) {
		DerivedIdentity identity = this.identities.get(alias);
		return (identity != null) ? new X509Certificate[] { identity.certificate() } : null;
	}

	@Override
	public @Nullable PrivateKey getPrivateKey(String alias) {
		DerivedIdentity identity = this.identities.get(alias);
		return (identity != null) ? identity.key() : null;
	}

	@Override
	public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
		return getServerAliases(keyType, issuers);
	}

	@Override
	public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
		return keyType.equals(KEY_TYPE) ? this.identities.keySet().toArray(String[]::new) : new String[0];
	}

}
