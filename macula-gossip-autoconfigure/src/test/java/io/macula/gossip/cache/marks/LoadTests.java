package io.macula.gossip.cache.marks;

import org.junit.jupiter.api.Test;

import org.springframework.cache.concurrent.ConcurrentMapCache;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Load}.
 */
class LoadTests {

	private final ChangeLog log = new ChangeLog();

	private final GuardedStore store = this.log.guard(new ConcurrentMapCache("prices"));

	@Test
	void ofTwoOutdatedTransactionsThatMayShareALoadOnlyTheNewerShouldRepeatItsRead() {
		ValueOrigin olderTransaction = ValueOrigin.at(this.log.position());
		this.store.mark("key");
		ValueOrigin newerTransaction = ValueOrigin.at(this.log.position());
		this.store.mark("key");
		Load older = new Load(this.store, "key", olderTransaction);
		Load newer = new Load(this.store, "key", newerTransaction);
		assertThat(older.prepare()).isTrue();
		assertThat(newer.prepare()).isTrue();
		older.beginUnseen();
		newer.beginUnseen();
		assertThat(older.isValid()).isTrue();
		assertThat(newer.isValid()).isFalse();
	}

}
