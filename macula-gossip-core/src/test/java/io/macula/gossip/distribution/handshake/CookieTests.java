package io.macula.gossip.distribution.handshake;

import java.util.HexFormat;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link Cookie}.
 */
class CookieTests {

	@Test
	void digestShouldMatchErlangDigest() {
		// Expected value: erlang:md5(["secret", integer_to_list(4294967295)])
		assertThat(HexFormat.of().formatHex(Cookie.of("secret").digest(-1)))
			.isEqualTo("5dfd181e69aa587cc812eb333e6536b6");
		assertThat(Cookie.of("secret").verify(-1, Cookie.of("secret").digest(-1))).isTrue();
		assertThat(Cookie.of("secret").verify(-1, Cookie.of("other").digest(-1))).isFalse();
	}

	@Test
	void cookiesWithSameTextShouldBeEqual() {
		assertThat(Cookie.of("secret")).isEqualTo(Cookie.of("secret")).hasSameHashCodeAs(Cookie.of("secret"));
		assertThat(Cookie.of("secret")).isNotEqualTo(Cookie.of("other"));
	}

	@Test
	void toStringShouldNotRevealCookie() {
		assertThat(Cookie.of("secret").toString()).doesNotContain("secret");
	}

	@Test
	void whenCookieIsNotAValidAtomShouldRejectItWithReason() {
		assertThatIllegalArgumentException().isThrownBy(() -> Cookie.of(""))
			.withMessageContainingAll("1 to 255 characters", "has 0");
		assertThatIllegalArgumentException().isThrownBy(() -> Cookie.of("x".repeat(256)))
			.withMessageContainingAll("1 to 255 characters", "has 256");
		assertThatIllegalArgumentException().isThrownBy(() -> Cookie.of("\u65e5")).withMessageContaining("ISO 8859-1");
	}

}
