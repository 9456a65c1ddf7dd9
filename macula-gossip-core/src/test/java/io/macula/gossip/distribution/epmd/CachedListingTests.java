package io.macula.gossip.distribution.epmd;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CachedListing}.
 */
class CachedListingTests {

	private static final int LENGTH = 1024 * 1024;

	private final List<byte[]> written = new ArrayList<>();

	private long now = Long.MAX_VALUE - 1;

	private final CachedListing listing = new CachedListing(this::write, () -> this.now);

	@Test
	void shouldReturnCachedResponseUntilRegisteredNamesChange() {
		byte[] first = this.listing.get();
		assertThat(this.listing.get()).isSameAs(first);
		this.listing.changed();
		assertThat(this.listing.get()).isNotSameAs(first).isSameAs(this.listing.get());
	}

	@Test
	void cachedNameListShouldBeRebuiltAtALimitedRate() {
		Set<byte[]> held = Collections.newSetFromMap(new IdentityHashMap<>());
		for (int i = 0; i < 1000; i++) {
			this.listing.changed();
			held.add(this.listing.get());
		}
		assertThat(held).hasSize(CachedListing.MAX_BYTES_PER_PERIOD / LENGTH);
		this.now += CachedListing.PERIOD.toNanos();
		assertThat(held.add(this.listing.get()))
			.as("the outdated name list is rebuilt once the rate-limit period has elapsed")
			.isTrue();
		assertThat(this.listing.get()).as("get() returns the most recently built name list")
			.isSameAs(this.written.get(this.written.size() - 1));
	}

	private byte[] write() {
		byte[] bytes = new byte[LENGTH];
		this.written.add(bytes);
		return bytes;
	}

}
