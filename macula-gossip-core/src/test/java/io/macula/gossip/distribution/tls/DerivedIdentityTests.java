package io.macula.gossip.distribution.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;

import io.macula.gossip.distribution.handshake.Cookie;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link DerivedIdentity}.
 */
class DerivedIdentityTests {

	private static final Cookie COOKIE = Cookie.of("cookie");

	/**
	 * The expected values were computed with OpenSSL.
	 */
	@Test
	void publicKeyAndServerNameDerivedFromCookieShouldMatchReferenceValues() throws GeneralSecurityException {
		X509Certificate certificate = DerivedIdentity.of(COOKIE).certificate();
		certificate.verify(certificate.getPublicKey());
		assertThat(HexFormat.of().formatHex(certificate.getPublicKey().getEncoded()))
			.isEqualTo("302a300506032b65700321001e214f341f9ee96668c909af1a0de73a5175ff38e8694370d23f3e35fc600744");
		assertThat(DerivedIdentity.nameOf(COOKIE)).isEqualTo("k089d158079d3dbf2");
	}

	@Test
	void certificateDerivedFromADifferentCookieShouldNotBeTrusted() throws GeneralSecurityException {
		DerivedTrustManager trust = new DerivedTrustManager(List.of(DerivedIdentity.of(COOKIE)));
		X509Certificate[] own = { DerivedIdentity.of(COOKIE).certificate() };
		X509Certificate[] other = { DerivedIdentity.of(Cookie.of("other")).certificate(), own[0] };
		trust.checkClientTrusted(own, "UNKNOWN");
		assertThatExceptionOfType(CertificateException.class)
			.isThrownBy(() -> trust.checkClientTrusted(other, "UNKNOWN"));
		assertThatExceptionOfType(CertificateException.class)
			.isThrownBy(() -> trust.checkServerTrusted(other, "UNKNOWN"));
	}

}
