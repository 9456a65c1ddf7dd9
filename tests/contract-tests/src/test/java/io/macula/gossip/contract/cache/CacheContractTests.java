package io.macula.gossip.contract.cache;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link AbstractCacheContract} without {@code direct-evictions}.
 */
class CacheContractTests extends AbstractCacheContract {

	CacheContractTests() {
		super(false);
	}

	@Test
	void cacheManagersShouldNotBeWrappedByDefault() {
		assertThat(this.sender.managers).allSatisfy(
				(subject, manager) -> assertThat(this.sender.context.getBean(subject.toString())).isSameAs(manager));
	}

}
