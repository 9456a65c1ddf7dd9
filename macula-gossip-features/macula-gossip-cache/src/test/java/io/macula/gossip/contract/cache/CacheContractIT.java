package io.macula.gossip.contract.cache;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link AbstractCacheContract} with {@code direct-evictions=false}.
 */
class CacheContractIT extends AbstractCacheContract {

	CacheContractIT() {
		super(false);
	}

	@Test
	void cacheManagersShouldNotBeWrapped() {
		assertThat(this.sender.managers).allSatisfy(
				(subject, manager) -> assertThat(this.sender.context.getBean(subject.toString())).isSameAs(manager));
	}

}
