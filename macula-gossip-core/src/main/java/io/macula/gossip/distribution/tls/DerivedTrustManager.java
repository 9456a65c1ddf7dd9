package io.macula.gossip.distribution.tls;

import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

import javax.net.ssl.X509TrustManager;

/**
 * Trusts only the public keys of the accepted cookies. TLS then checks that the other
 * side has the private key. Immutable.
 */
final class DerivedTrustManager implements X509TrustManager {

	private final List<PublicKey> keys;

	DerivedTrustManager(Collection<DerivedIdentity> identities) {
		this.keys = identities.stream().map((identity) -> identity.certificate().getPublicKey()).toList();
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		checkServerTrusted(chain, authType);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		if (chain.length == 0 || this.keys.stream()
			.noneMatch((key) -> Arrays.equals(key.getEncoded(), chain[0].getPublicKey().getEncoded()))) {
			throw new CertificateException("the other node has another key");
		}
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return new X509Certificate[0];
	}

}
