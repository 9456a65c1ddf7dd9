package io.macula.gossip.distribution.node;

import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Who holds connections open keeps nobody out.
 */
class PendingHandshakesTests {

	private final AtomicLong now = new AtomicLong();

	private final PendingHandshakes places = new PendingHandshakes(4, this.now::get);

	@Test
	void shouldLimitSourceToHalfOfPermits() {
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(this.places.dropped()).isZero();
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isFalse();
		assertThat(this.places.tryAcquire(from("10.0.0.2"))).isTrue();
		assertThat(this.places.dropped()).isEqualTo(1);
	}

	@Test
	void shouldTreatIpv6NetworkAsOneSource() {
		assertThat(this.places.tryAcquire(from("2001:db8::1"))).isTrue();
		assertThat(this.places.tryAcquire(from("2001:db8::2"))).isTrue();
		assertThat(this.places.tryAcquire(from("2001:db8::3"))).isFalse();
		assertThat(this.places.tryAcquire(from("2001:db8:0:1::1"))).isTrue();
	}

	@Test
	void whenSourceIsAtQuotaShouldEvictItsOldestAfter100Millis() {
		FakeSocket oldest = from("10.0.0.1");
		this.places.tryAcquire(oldest);
		pass(60);
		FakeSocket second = from("10.0.0.1");
		this.places.tryAcquire(second);
		pass(39);
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isFalse();
		pass(1);
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(oldest.isClosed()).isTrue();
		assertThat(second.isClosed()).isFalse();
		assertThat(this.places.dropped()).as("the one that came too soon, and the oldest").isEqualTo(2);
		// The one that came last is newer than both
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isFalse();
	}

	@Test
	void whenFullShouldEvictFromSourceWithMostPermits() {
		this.places.tryAcquire(from("10.0.0.3"));
		FakeSocket oldest = from("10.0.0.1");
		this.places.tryAcquire(oldest);
		this.places.tryAcquire(from("10.0.0.1"));
		this.places.tryAcquire(from("10.0.0.2"));
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).as("to itself").isFalse();
		assertThat(this.places.tryAcquire(from("10.0.0.4"))).isTrue();
		assertThat(oldest.isClosed()).isTrue();
		assertThat(this.places.tryAcquire(from("10.0.0.5"))).as("each has one, and that for certain").isFalse();
	}

	@Test
	void whenTwoSourcesFloodShouldStillAdmitOthers() {
		for (int i = 0; i < 100; i++) {
			pass(1);
			this.places.tryAcquire(from("10.0.0.1"));
			this.places.tryAcquire(from("10.0.0.2"));
		}
		FakeSocket newcomer = from("10.0.0.3");
		assertThat(this.places.tryAcquire(newcomer)).isTrue();
		for (int i = 0; i < 99; i++) {
			pass(1);
			this.places.tryAcquire(from("10.0.0.1"));
			this.places.tryAcquire(from("10.0.0.2"));
			this.places.tryAcquire(from("10.0.0." + (4 + i)));
		}
		assertThat(newcomer.isClosed()).as("within its tenth of a second").isFalse();
	}

	@Test
	void whenTwoNetworksFloodShouldStillAdmitOthers() {
		for (int i = 0; i < 100; i++) {
			pass(1);
			this.places.tryAcquire(from("2001:db8:0:1::" + i));
			this.places.tryAcquire(from("2001:db8:0:2::" + i));
		}
		assertThat(this.places.tryAcquire(from("2001:db8:0:3::1"))).isTrue();
	}

	@Test
	void shouldReleasePermitOnlyOnce() {
		FakeSocket first = from("10.0.0.1");
		this.places.tryAcquire(first);
		this.places.tryAcquire(from("10.0.0.1"));
		this.places.release(first);
		this.places.release(first);
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isFalse();
	}

	@Test
	void shouldLimitAddressWithinItsNetworkQuota() {
		PendingHandshakes eight = new PendingHandshakes(8, this.now::get);
		FakeSocket busy = from("2001:db8::1");
		assertThat(eight.tryAcquire(busy)).isTrue();
		assertThat(eight.tryAcquire(from("2001:db8::1"))).isTrue();
		assertThat(eight.tryAcquire(from("2001:db8::1"))).as("half of its network's half").isFalse();
		FakeSocket other = from("2001:db8::2");
		assertThat(eight.tryAcquire(other)).isTrue();
		assertThat(eight.tryAcquire(from("2001:db8::3"))).isTrue();
		pass(100);
		assertThat(eight.tryAcquire(from("2001:db8::4"))).isTrue();
		assertThat(busy.isClosed()).as("the oldest of the address that has the most").isTrue();
		assertThat(other.isClosed()).isFalse();
	}

	@Test
	void whenBusiestAddressIsTooRecentShouldEvictOldestSilentOne() {
		PendingHandshakes eight = new PendingHandshakes(8, this.now::get);
		FakeSocket silent = from("2001:db8::2");
		eight.tryAcquire(silent);
		eight.tryAcquire(from("2001:db8::3"));
		pass(100);
		FakeSocket busy = from("2001:db8::1");
		eight.tryAcquire(busy);
		eight.tryAcquire(from("2001:db8::1"));
		assertThat(eight.tryAcquire(from("2001:db8::4"))).isTrue();
		assertThat(silent.isClosed()).as("the oldest of those that may give theirs").isTrue();
		assertThat(busy.isClosed()).isFalse();
	}

	@Test
	void whenBusiestSourceIsTooRecentShouldEvictOlderHandshakeOfAnother() {
		this.places.tryAcquire(from("10.0.0.2"));
		this.places.tryAcquire(from("10.0.0.3"));
		pass(100);
		this.places.tryAcquire(from("10.0.0.1"));
		this.places.tryAcquire(from("10.0.0.1"));
		assertThat(this.places.tryAcquire(from("10.0.0.4"))).isTrue();
		assertThat(this.places.tryAcquire(from("10.0.0.5"))).isTrue();
		assertThat(this.places.tryAcquire(from("10.0.0.6"))).as("one of two new ones").isTrue();
		assertThat(this.places.tryAcquire(from("10.0.0.7"))).isFalse();
	}

	@Test
	void shouldNeitherEvictReleasedNorReleaseEvictedHandshake() {
		FakeSocket done = from("10.0.0.1");
		FakeSocket slow = from("10.0.0.1");
		this.places.tryAcquire(done);
		this.places.tryAcquire(slow);
		assertThat(this.places.release(done)).isTrue();
		pass(100);
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(this.places.tryAcquire(from("10.0.0.1"))).isTrue();
		assertThat(done.isClosed()).isFalse();
		assertThat(slow.isClosed()).isTrue();
		assertThat(this.places.release(slow)).isFalse();
	}

	@Test
	void whenClosedShouldCloseAllHandshakes() {
		FakeSocket one = from("10.0.0.1");
		FakeSocket other = from("10.0.0.2");
		this.places.tryAcquire(one);
		this.places.tryAcquire(other);
		this.places.close();
		assertThat(one.isClosed()).isTrue();
		assertThat(other.isClosed()).isTrue();
	}

	private void pass(long millis) {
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
