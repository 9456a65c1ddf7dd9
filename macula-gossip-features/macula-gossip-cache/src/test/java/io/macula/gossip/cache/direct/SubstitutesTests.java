package io.macula.gossip.cache.direct;

import org.junit.jupiter.api.Test;

import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Substitutes}, which calls Mockito through reflection.
 */
class SubstitutesTests {

	@Test
	void onlyAMockShouldBeRecognizedAsOne() {
		assertThat(Substitutes.isMock(mock(Cache.class))).isTrue();
		assertThat(Substitutes.isMock(new ConcurrentMapCache("prices"))).isFalse();
	}

}
