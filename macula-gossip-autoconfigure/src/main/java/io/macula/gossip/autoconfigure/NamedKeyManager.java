package io.macula.gossip.autoconfigure;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.stream.Stream;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.util.StringUtils;

/**
 * Presents the key that an SSL bundle names, on sockets that dial or accept. Spring Boot
 * applies the alias only to an {@code SSLEngine} that accepts. Thread-safe.
 */
final class NamedKeyManager extends X509ExtendedKeyManager {

	private final X509KeyManager keys;

	/**
	 * Identifies the key. A key manager may change the case of an alias, or add a prefix.
	 */
	private final Certificate certificate;

	private NamedKeyManager(X509KeyManager keys, Certificate certificate) {
		this.keys = keys;
		this.certificate = certificate;
	}

	/**
	 * Create a bundle's context. It is the bundle's own, unless the alias selects one of
	 * several keys.
	 */
	static SSLContext contextOf(SslBundle bundle) {
		try {
			Certificate named = namedAmongSeveral(bundle);
			if (named == null) {
				return bundle.createSslContext();
			}
			KeyManager[] managers = Stream.of(bundle.getManagers().getKeyManagers())
				.map((manager) -> (manager instanceof X509KeyManager keys) ? new NamedKeyManager(keys, named) : manager)
				.toArray(KeyManager[]::new);
			SSLContext context = SSLContext.getInstance(bundle.getProtocol());
			context.init(managers, bundle.getManagers().getTrustManagers(), null);
			return context;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("Failed to create the SSL context: " + ex.getMessage(), ex);
		}
	}

	private static @Nullable Certificate namedAmongSeveral(SslBundle bundle) throws KeyStoreException {
		String alias = bundle.getKey().getAlias();
		KeyStore store = StringUtils.hasLength(alias) ? bundle.getStores().getKeyStore() : null;
		if (store == null || !store.isKeyEntry(alias)) {
			return null;
		}
		int keys = 0;
		for (String each : Collections.list(store.aliases())) {
			keys += store.isKeyEntry(each) ? 1 : 0;
		}
		return (keys > 1) ? store.getCertificate(alias) : null;
	}

	@Override
	public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers,
			@Nullable Socket socket) {
		// Any issuer, so that the other node can say why it refuses the certificate
		return named(Stream.of(keyTypes).map((type) -> this.keys.getClientAliases(type, null)));
	}

	@Override
	public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
		return named(Stream.of(keyType).map((type) -> this.keys.getServerAliases(type, null)));
	}

	private @Nullable String named(Stream<String @Nullable []> candidates) {
		return candidates.flatMap((aliases) -> (aliases != null) ? Stream.of(aliases) : Stream.empty())
			.filter(this::isNamed)
			.findFirst()
			.orElse(null);
	}

	private boolean isNamed(String alias) {
		X509Certificate[] chain = this.keys.getCertificateChain(alias);
		return chain != null && chain[0].equals(this.certificate);
	}

	@Override
	public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
		return this.keys.getClientAliases(keyType, issuers);
	}

	@Override
	public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
		return this.keys.getServerAliases(keyType, issuers);
	}

	@Override
	public X509Certificate @Nullable [] getCertificateChain(String alias) {
		return this.keys.getCertificateChain(alias);
	}

	@Override
	public @Nullable PrivateKey getPrivateKey(String alias) {
		return this.keys.getPrivateKey(alias);
	}

}
