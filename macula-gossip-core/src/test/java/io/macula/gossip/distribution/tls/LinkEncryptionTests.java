package io.macula.gossip.distribution.tls;

import java.security.Provider;
import java.security.Security;
import java.util.List;

import io.macula.gossip.distribution.handshake.Cookie;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LinkEncryption}.
 */
class LinkEncryptionTests {

	private final LinkEncryption encryption = new LinkEncryption(List.of(Cookie.of("hush")), false);

	@Test
	void tlsSelfCheckShouldPassOnAnInterruptedThread() {
		Thread.currentThread().interrupt();
		this.encryption.prepare();
		assertThat(Thread.interrupted()).isTrue();
		assertThat(this.encryption.problem()).isNull();
		assertThat(this.encryption.needsCheck()).isFalse();
	}

	@Test
	void whenSecurityProviderIsAddedShouldRepeatTlsSelfCheck() {
		this.encryption.prepare();
		Security.addProvider(new Provider("late", "1", "") {
		});
		try {
			assertThat(this.encryption.needsCheck()).isTrue();
			this.encryption.prepare();
			assertThat(this.encryption.needsCheck()).isFalse();
			assertThat(this.encryption.isEnabled()).isTrue();
		}
		finally {
			Security.removeProvider("late");
		}
	}

}
