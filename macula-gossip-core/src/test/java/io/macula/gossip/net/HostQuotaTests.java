package io.macula.gossip.net;

import java.net.InetAddress;
import java.net.UnknownHostException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HostQuota}.
 */
class HostQuotaTests {

	private final HostQuota quota = new HostQuota(8, 2);

	@Test
	void hostAtItsQuotaShouldGetNoPermitUntilItReleasesAPermit() throws Exception {
		assertThat(acquire("10.0.0.1", 5)).isEqualTo(2);
		assertThat(acquire("10.0.0.2", 5)).isEqualTo(2);
		this.quota.release(InetAddress.getByName("10.0.0.1"));
		assertThat(acquire("10.0.0.1", 5)).isOne();
	}

	@Test
	void permitsOfAllHostsTogetherShouldNotExceedTheTotalLimit() throws Exception {
		for (int i = 1; i <= 4; i++) {
			assertThat(acquire("10.0.0." + i, 2)).isEqualTo(2);
		}
		assertThat(acquire("10.0.0.5", 1)).isZero();
		this.quota.release(InetAddress.getByName("10.0.0.1"));
		assertThat(acquire("10.0.0.5", 1)).isOne();
		this.quota.clear();
		assertThat(acquire("10.0.0.6", 5)).isEqualTo(2);
	}

	@Test
	void oneIpv6NetworkShouldGetAtMostHalfOfAllPermits() throws Exception {
		int acquired = 0;
		for (int i = 1; i <= 8; i++) {
			acquired += acquire("2001:db8::" + i, 1);
		}
		assertThat(acquired).isEqualTo(4);
		assertThat(acquire("2001:db8:0:1::1", 5)).isEqualTo(2);
		this.quota.release(InetAddress.getByName("2001:db8::1"));
		assertThat(acquire("2001:db8::9", 5)).isOne();
	}

	private int acquire(String address, int times) throws UnknownHostException {
		int acquired = 0;
		for (int i = 0; i < times; i++) {
			acquired += this.quota.tryAcquire(InetAddress.getByName(address)) ? 1 : 0;
		}
		return acquired;
	}

}
