package io.macula.gossip.multicast;

import java.net.Inet6Address;
import java.util.List;

import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InterfaceBinding}.
 */
class InterfaceBindingTests {

	@Test
	void bindingsShouldBeEqualOnlyIfAllFieldsMatch() {
		InterfaceBinding binding = binding("eth0", 2, "192.168.1.17", "configured");
		assertThat(binding).isEqualTo(binding("eth0", 2, "192.168.1.17", "configured"))
			.hasSameHashCodeAs(binding("eth0", 2, "192.168.1.17", "configured"));
		assertThat(List.of(binding("eth1", 2, "192.168.1.17", "configured"),
				binding("eth0", 3, "192.168.1.17", "configured"), binding("eth0", 2, "192.168.1.18", "configured"),
				binding("eth0", 2, "192.168.1.17", "found")))
			.doesNotContain(binding);
		assertThat(binding).isNotEqualTo("eth0");
	}

	@Test
	void socketKeyShouldNotDependOnWhyTheInterfaceWasChosen() {
		List<Object> key = binding("eth0", 2, "192.168.1.17", "configured").socketKey();
		assertThat(binding("eth0", 2, "192.168.1.17", "found").socketKey()).isEqualTo(key);
		assertThat(List.of(binding("eth1", 2, "192.168.1.17", "").socketKey(),
				binding("eth0", 3, "192.168.1.17", "").socketKey(), binding("eth0", 2, "192.168.1.18", "").socketKey()))
			.doesNotContain(key);
	}

	@Test
	void socketKeyShouldIgnoreIpv6Scope() throws Exception {
		byte[] address = IpLiteral.parse("fd00::17").getAddress();
		assertThat(new InterfaceBinding("eth0", 2, Inet6Address.getByAddress(null, address, 2), "").socketKey())
			.isEqualTo(binding("eth0", 2, "fd00::17", "").socketKey());
	}

	private static InterfaceBinding binding(String name, int index, String address, String reason) {
		return new InterfaceBinding(name, index, IpLiteral.parse(address), reason);
	}

}
