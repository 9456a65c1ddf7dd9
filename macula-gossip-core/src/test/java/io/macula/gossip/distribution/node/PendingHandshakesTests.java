package io.macula.gossip.distribution.node;

import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PendingHandshakes}. Idle connections must not lock other nodes out.
 */
class PendingHandshakesTests {

	private final AtomicLong now = new AtomicLong();

	private final PendingHandshakes permits = new PendingHandshakes(4, this.now::get);

	@Test
	void oneAddressShouldGetAtMostHalfOfTheHandshakePermits() {
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(this.permits.dropped()).isZero();
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isFalse();
		assertThat(this.permits.tryAcquire(from("10.0.0.2"))).isTrue();
		assertThat(this.permits.dropped()).isEqualTo(1);
	}

	@Test
	void addressesInOneIpv6NetworkShouldShareOneQuota() {
		assertThat(this.permits.tryAcquire(from("2001:db8::1"))).isTrue();
		assertThat(this.permits.tryAcquire(from("2001:db8::2"))).isTrue();
		assertThat(this.permits.tryAcquire(from("2001:db8::3"))).isFalse();
		assertThat(this.permits.tryAcquire(from("2001:db8:0:1::1"))).isTrue();
	}

	@Test
	void oldestConnectionShouldBeEvictedWhenItsAddressExceedsTheQuota() {
		FakeSocket oldest = from("10.0.0.1");
		this.permits.tryAcquire(oldest);
		advanceMillis(60);
		FakeSocket second = from("10.0.0.1");
		this.permits.tryAcquire(second);
		advanceMillis(39);
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isFalse();
		advanceMillis(1);
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(oldest.isClosed()).isTrue();
		assertThat(second.isClosed()).isFalse();
		assertThat(this.permits.dropped()).as("the refused connection and the evicted connection both count as dropped")
			.isEqualTo(2);
		// The next connection is refused, because both remaining connections are under
		// 100 ms old and cannot be evicted yet
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isFalse();
	}

	@Test
	void whenPermitsRunOutShouldEvictAHandshakeFromTheBusiestAddress() {
		this.permits.tryAcquire(from("10.0.0.3"));
		FakeSocket oldest = from("10.0.0.1");
		this.permits.tryAcquire(oldest);
		this.permits.tryAcquire(from("10.0.0.1"));
		this.permits.tryAcquire(from("10.0.0.2"));
		assertThat(this.permits.tryAcquire(from("10.0.0.1")))
			.as("an address that has just reached its handshake limit cannot open another connection")
			.isFalse();
		assertThat(this.permits.tryAcquire(from("10.0.0.4"))).isTrue();
		assertThat(oldest.isClosed()).isTrue();
		assertThat(this.permits.tryAcquire(from("10.0.0.5")))
			.as("the only connection from an address is not evicted during its first 100 ms")
			.isFalse();
	}

	@Test
	void whenTwoAddressesFloodTheNodeShouldStillAdmitOtherAddresses() {
		for (int i = 0; i < 100; i++) {
			advanceMillis(1);
			this.permits.tryAcquire(from("10.0.0.1"));
			this.permits.tryAcquire(from("10.0.0.2"));
		}
		FakeSocket newcomer = from("10.0.0.3");
		assertThat(this.permits.tryAcquire(newcomer)).isTrue();
		for (int i = 0; i < 99; i++) {
			advanceMillis(1);
			this.permits.tryAcquire(from("10.0.0.1"));
			this.permits.tryAcquire(from("10.0.0.2"));
			this.permits.tryAcquire(from("10.0.0." + (4 + i)));
		}
		assertThat(newcomer.isClosed()).as("a new connection is not evicted during its 100 ms grace period").isFalse();
	}

	@Test
	void whenTwoIpv6NetworksFloodTheNodeShouldStillAdmitOtherNetworks() {
		for (int i = 0; i < 100; i++) {
			advanceMillis(1);
			this.permits.tryAcquire(from("2001:db8:0:1::" + i));
			this.permits.tryAcquire(from("2001:db8:0:2::" + i));
		}
		assertThat(this.permits.tryAcquire(from("2001:db8:0:3::1"))).isTrue();
	}

	@Test
	void whenConnectionIsReleasedTwiceShouldFreeOnlyOnePermit() {
		FakeSocket first = from("10.0.0.1");
		this.permits.tryAcquire(first);
		this.permits.tryAcquire(from("10.0.0.1"));
		this.permits.release(first);
		this.permits.release(first);
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isFalse();
	}

	@Test
	void oneIpv6AddressShouldGetAtMostHalfOfItsNetworksQuota() {
		PendingHandshakes eight = new PendingHandshakes(8, this.now::get);
		FakeSocket busy = from("2001:db8::1");
		assertThat(eight.tryAcquire(busy)).isTrue();
		assertThat(eight.tryAcquire(from("2001:db8::1"))).isTrue();
		assertThat(eight.tryAcquire(from("2001:db8::1")))
			.as("one IPv6 address may use at most half of the handshakes allowed for its network")
			.isFalse();
		FakeSocket other = from("2001:db8::2");
		assertThat(eight.tryAcquire(other)).isTrue();
		assertThat(eight.tryAcquire(from("2001:db8::3"))).isTrue();
		advanceMillis(100);
		assertThat(eight.tryAcquire(from("2001:db8::4"))).isTrue();
		assertThat(busy.isClosed()).as("the address with the most handshakes loses its oldest one").isTrue();
		assertThat(other.isClosed()).isFalse();
	}

	@Test
	void ipv6NetworkThatExceedsItsQuotaShouldLoseItsOldestConnection() {
		PendingHandshakes eight = new PendingHandshakes(8, this.now::get);
		FakeSocket silent = from("2001:db8::2");
		eight.tryAcquire(silent);
		eight.tryAcquire(from("2001:db8::3"));
		advanceMillis(100);
		FakeSocket busy = from("2001:db8::1");
		eight.tryAcquire(busy);
		eight.tryAcquire(from("2001:db8::1"));
		assertThat(eight.tryAcquire(from("2001:db8::4"))).isTrue();
		assertThat(silent.isClosed()).as("the oldest connection is evicted once it is at least 100 ms old").isTrue();
		assertThat(busy.isClosed()).isFalse();
	}

	@Test
	void whenAllPermitsAreTakenShouldEvictOldConnectionsBeforeNewOnes() {
		List<FakeSocket> old = List.of(from("10.0.0.2"), from("10.0.0.3"));
		old.forEach(this.permits::tryAcquire);
		advanceMillis(100);
		List<FakeSocket> recent = List.of(from("10.0.0.1"), from("10.0.0.1"));
		recent.forEach(this.permits::tryAcquire);
		assertThat(this.permits.tryAcquire(from("10.0.0.4"))).isTrue();
		assertThat(this.permits.tryAcquire(from("10.0.0.5"))).isTrue();
		assertThat(old).allMatch(FakeSocket::isClosed);
		assertThat(recent).noneMatch(FakeSocket::isClosed);
		assertThat(this.permits.tryAcquire(from("10.0.0.6")))
			.as("the address with the most connections loses one to make room for a new address")
			.isTrue();
		assertThat(this.permits.tryAcquire(from("10.0.0.7"))).isFalse();
	}

	@Test
	void connectionShouldBeEitherReleasedOrEvictedButNeverBoth() {
		FakeSocket done = from("10.0.0.1");
		FakeSocket slow = from("10.0.0.1");
		this.permits.tryAcquire(done);
		this.permits.tryAcquire(slow);
		assertThat(this.permits.release(done)).isTrue();
		advanceMillis(100);
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(this.permits.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(done.isClosed()).isFalse();
		assertThat(slow.isClosed()).isTrue();
		assertThat(this.permits.release(slow)).isFalse();
	}

	@Test
	void closeShouldCloseTheSocketsOfAllPendingHandshakes() {
		FakeSocket one = from("10.0.0.1");
		FakeSocket other = from("10.0.0.2");
		this.permits.tryAcquire(one);
		this.permits.tryAcquire(other);
		this.permits.close();
		assertThat(one.isClosed()).isTrue();
		assertThat(other.isClosed()).isTrue();
	}

	private void advanceMillis(long millis) {
		this.now.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
	}

	private static FakeSocket from(String address) {
		try {
			return new FakeSocket(InetAddress.getByName(address));
		}
		catch (UnknownHostException ex) {
			throw new IllegalArgumentException(address, ex);
		}
	}

	private static final class FakeSocket extends Socket {

		private final InetAddress address;

		private FakeSocket(InetAddress address) {
			this.address = address;
		}

		@Override
		public InetAddress getInetAddress() {
			return this.address;
		}

	}

}
