package io.macula.gossip.announcement;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Secret}.
 */
class SecretTests {

	/**
	 * The key, message and expected signature come from test case 2 of RFC 4231.
	 */
	@Test
	void signatureShouldBeHmacSha256() {
		assertThat(Secret.of("Jefe").sign("what do ya want for nothing?".getBytes(StandardCharsets.US_ASCII)))
			.asHexString()
			.isEqualToIgnoringCase("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
	}

}
