package io.macula.gossip.service.config;

import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import io.macula.gossip.testing.Seed;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KeyChecks}.
 */
class KeyChecksTests {

	@Test
	void generatedPasswordShouldBeAKey() {
		Random random = new Random(Seed.of(getClass()));
		for (int i = 0; i < 2000; i++) {
			byte[] bytes = new byte[24 + random.nextInt(24)];
			random.nextBytes(bytes);
			String symbols = random.ints(24, '!', '~' + 1).mapToObj(Character::toString).collect(Collectors.joining());
			for (String key : List.of("/" + Base64.getEncoder().encodeToString(bytes).substring(1), "$" + symbols,
					"/" + symbols)) {
				assertThat(KeyChecks.find("secret", key)).as(key).isNull();
			}
		}
	}

	@Test
	void valueThatSpringCloudHasNotDecryptedShouldBeAMistake() {
		assertThat(KeyChecks.find("secret", "{cipher}AQB")).isEqualTo(KeyChecks.unresolved());
	}

}
