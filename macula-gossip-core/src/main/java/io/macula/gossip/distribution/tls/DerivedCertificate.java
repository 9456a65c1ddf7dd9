package io.macula.gossip.distribution.tls;

import java.math.BigInteger;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Principal;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Date;
import java.util.Set;

/**
 * A certificate that returns the JDK's own public key. A parsed one has the key of the
 * first security provider, and the JDK's TLS does not select BouncyCastle's. Immutable.
 */
@SuppressWarnings("deprecation") // Two of the abstract methods are deprecated
final class DerivedCertificate extends X509Certificate {

	private final X509Certificate parsed;

	private final PublicKey key;

	DerivedCertificate(X509Certificate parsed, PublicKey key) {
		this.parsed = parsed;
		this.key = key;
	}

	@Override
	public PublicKey getPublicKey() {
		return this.key;
	}

	@Override
	public void checkValidity() throws CertificateExpiredException, CertificateNotYetValidException {
		this.parsed.checkValidity();
	}

	@Override
	public void checkValidity(Date date) throws CertificateExpiredException, CertificateNotYetValidException {
		this.parsed.checkValidity(date);
	}

	@Override
	public int getVersion() {
		return this.parsed.getVersion();
	}

	@Override
	public BigInteger getSerialNumber() {
		return this.parsed.getSerialNumber();
	}

	@Override
	public Principal getIssuerDN() {
		return this.parsed.getIssuerDN();
	}

	@Override
	public Principal getSubjectDN() {
		return this.parsed.getSubjectDN();
	}

	@Override
	public Date getNotBefore() {
		return this.parsed.getNotBefore();
	}

	@Override
	public Date getNotAfter() {
		return this.parsed.getNotAfter();
	}

	@Override
	public byte[] getTBSCertificate() throws CertificateEncodingException {
		return this.parsed.getTBSCertificate();
	}

	@Override
	public byte[] getSignature() {
		return this.parsed.getSignature();
	}

	@Override
	public String getSigAlgName() {
		return this.parsed.getSigAlgName();
	}

	@Override
	public String getSigAlgOID() {
		return this.parsed.getSigAlgOID();
	}

	@Override
	public byte[] getSigAlgParams() {
		return this.parsed.getSigAlgParams();
	}

	@Override
	public boolean[] getIssuerUniqueID() {
		return this.parsed.getIssuerUniqueID();
	}

	@Override
	public boolean[] getSubjectUniqueID() {
		return this.parsed.getSubjectUniqueID();
	}

	@Override
	public boolean[] getKeyUsage() {
		return this.parsed.getKeyUsage();
	}

	@Override
	public int getBasicConstraints() {
		return this.parsed.getBasicConstraints();
	}

	@Override
	public byte[] getEncoded() throws CertificateEncodingException {
		return this.parsed.getEncoded();
	}

	@Override
	public void verify(PublicKey key) throws CertificateException, NoSuchAlgorithmException, InvalidKeyException,
			NoSuchProviderException, SignatureException {
		this.parsed.verify(key);
	}

	@Override
	public void verify(PublicKey key, String provider) throws CertificateException, NoSuchAlgorithmException,
			InvalidKeyException, NoSuchProviderException, SignatureException {
		this.parsed.verify(key, provider);
	}

	@Override
	public boolean hasUnsupportedCriticalExtension() {
		return this.parsed.hasUnsupportedCriticalExtension();
	}

	@Override
	public Set<String> getCriticalExtensionOIDs() {
		return this.parsed.getCriticalExtensionOIDs();
	}

	@Override
	public Set<String> getNonCriticalExtensionOIDs() {
		return this.parsed.getNonCriticalExtensionOIDs();
	}

	@Override
	public byte[] getExtensionValue(String oid) {
		return this.parsed.getExtensionValue(oid);
	}

	@Override
	public String toString() {
		return this.parsed.toString();
	}

}
