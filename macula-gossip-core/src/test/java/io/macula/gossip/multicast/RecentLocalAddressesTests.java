package io.macula.gossip.multicast;

import java.net.InetSocketAddress;
import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RecentLocalAddresses}.
 */
class RecentLocalAddressesTests {

	private final RecentLocalAddresses addresses = new RecentLocalAddresses(() -> this.now);

	private long now;

	@Test
	void sourceAddressShouldBeRememberedUntilItExpires() {
		this.addresses.add(source(1));
		this.now = Duration.ofSeconds(20).toNanos();
		this.addresses.add(source(2));
		assertThat(this.addresses.contains(source(1))).isTrue();
		this.now = Duration.ofSeconds(31).toNanos();
		assertThat(this.addresses.contains(source(1)))
			.as("a former local socket address is forgotten after 30 s, because its port might be reused")
			.isFalse();
		assertThat(this.addresses.contains(source(2))).isTrue();
		assertThat(this.addresses.contains(source(3))).isFalse();
	}

	@Test
	void addingAnAddressAgainShouldPostponeItsExpiry() {
		this.addresses.add(source(1));
		this.now = Duration.ofSeconds(20).toNanos();
		this.addresses.add(source(1));
		this.now = Duration.ofSeconds(40).toNanos();
		assertThat(this.addresses.contains(source(1))).isTrue();
	}

	@Test
	void shouldRememberAtMostThirtyTwoAddresses() {
		for (int port = 1; port <= 33; port++) {
			this.addresses.add(source(port));
		}
		assertThat(this.addresses.contains(source(1))).isFalse();
		assertThat(this.addresses.contains(source(2))).isTrue();
		assertThat(this.addresses.contains(source(33))).isTrue();
	}

	private static InetSocketAddress source(int port) {
		return new InetSocketAddress("10.0.0.1", port);
	}

}
