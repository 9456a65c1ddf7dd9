package io.macula.gossip.autoconfigure;

import io.macula.gossip.LinkSettings;
import org.jspecify.annotations.Nullable;

/**
 * Configuration properties for links, including TLS.
 */
public class DistributionProperties extends LinkSettings {

	private final Ssl ssl = new Ssl();

	public Ssl getSsl() {
		return this.ssl;
	}

	/**
	 * TLS for links.
	 */
	public static class Ssl {

		/**
		 * Name of the SSL bundle for links, compatible with OTP's "-proto_dist inet_tls".
		 * If not set, links between JVM nodes are encrypted with the secret or cookie, as
		 * "encryption" says.
		 */
		private @Nullable String bundle;

		/**
		 * Whether another node's certificate must have the host of its node name as a
		 * subject alternative name. Otherwise any certificate that the bundle trusts is
		 * accepted.
		 */
		private boolean verifyHost;

		public @Nullable String getBundle() {
			return this.bundle;
		}

		public void setBundle(@Nullable String bundle) {
			this.bundle = bundle;
		}

		public boolean isVerifyHost() {
			return this.verifyHost;
		}

		public void setVerifyHost(boolean verifyHost) {
			this.verifyHost = verifyHost;
		}

	}

}
