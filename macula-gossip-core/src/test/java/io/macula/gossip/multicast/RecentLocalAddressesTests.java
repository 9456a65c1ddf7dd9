package io.macula.gossip.multicast;

import java.net.InetSocketAddress;
import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RecentLocalAddressesTests {

	private final RecentLocalAddresses former = new RecentLocalAddresses(() -> this.now);

	private long now;

	@Test
	void sourceAddressShouldBeRememberedUntilItExpires() {
		this.former.add(source(1));
		this.now = Duration.ofSeconds(20).toNanos();
		this.former.add(source(2));
		assertThat(this.former.contains(source(1))).isTrue();
		this.now = Duration.ofSeconds(31).toNanos();
		assertThat(this.former.contains(source(1))).as("the system may have given it to another").isFalse();
		assertThat(this.former.contains(source(2))).isTrue();
		assertThat(this.former.contains(source(3))).isFalse();
	}

	@Test
	void whenAddressIsRemovedAgainShouldRestartItsExpiry() {
		this.former.add(source(1));
		this.now = Duration.ofSeconds(20).toNanos();
		this.former.add(source(1));
		this.now = Duration.ofSeconds(40).toNanos();
		assertThat(this.former.contains(source(1))).isTrue();
	}

	@Test
	void shouldRememberAtMostThirtyTwoAddresses() {
		for (int port = 1; port <= 33; port++) {
			this.former.add(source(port));
		}
		assertThat(this.former.contains(source(1))).isFalse();
		assertThat(this.former.contains(source(2))).isTrue();
		assertThat(this.former.contains(source(33))).isTrue();
	}

	private static InetSocketAddress source(int port) {
		return new InetSocketAddress("10.0.0.1", port);
	}

}
