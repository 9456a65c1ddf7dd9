package io.macula.gossip.multicast;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how {@link InterfaceRules} and {@link VirtualAdapters} choose a network
 * interface. For example, a physical adapter is preferred to a virtual adapter.
 */
class InterfaceChoiceTests {

	private static final InetAddress GROUP = IpLiteral.parse("230.1.1.251");

	private static final List<LocalInterface> WINDOWS = List.of(
			adapter("eth1", "Hyper-V Virtual Ethernet Adapter", "172.20.0.1"),
			adapter("eth2", "VirtualBox Host-Only Ethernet Adapter", "192.168.56.1"),
			adapter("wlan1", "Microsoft Wi-Fi Direct Virtual Adapter", "192.168.137.1"),
			adapter("wlan0", "Realtek 8822CE Wireless LAN 802.11ac PCI-E NIC", "192.168.1.17"));

	@ParameterizedTest
	@CsvSource({ "tap0, tap0, Linux, true", "wg0, wg0, Linux, true", "bridge0, bridge0, Linux, false",
			"enp3s0, enp3s0, Linux, false", "bridge100, bridge100, Mac OS X, true", "utun3, utun3, Mac OS X, true",
			"awdl0, awdl0, Mac OS X, true", "en0, en0, Mac OS X, false",
			"eth3, TAP-Windows Adapter V9, Windows 11, true",
			"eth0, Microsoft Hyper-V Network Adapter, Windows 11, false",
			"eth0, vmxnet3 Ethernet Adapter, Windows 11, false",
			"eth4, VMware Virtual Ethernet Adapter for VMnet8, Windows 11, true" })
	void shouldDistinguishVirtualNetworkAdaptersFromPhysicalAdapters(String name, String displayName, String system,
			boolean virtual) {
		assertThat(VirtualAdapters.includes(name, displayName, system)).isEqualTo(virtual);
	}

	@Test
	void whenWindowsRoutesThroughAVirtualAdapterShouldChooseThePhysicalAdapter() {
		assertThat(rules(WINDOWS, List.of()).automatic(IpLiteral.parse("172.20.0.1"), true).interfaces())
			.extracting(InterfaceBinding::name)
			.containsExactly("wlan0");
	}

	@ParameterizedTest
	@CsvSource({ "Wi-Fi, wlan0", "realtek, wlan0", "VirtualBox, eth2", "hyper-v virtual ethernet adapter, eth1",
			"eth1, eth1" })
	void whenPartOfADisplayNameIsConfiguredShouldSelectTheMatchingInterface(String pattern, String name) {
		assertThat(rules(WINDOWS, List.of()).configured(List.of(pattern)).interfaces())
			.extracting(InterfaceBinding::name)
			.containsExactly(name);
	}

	@Test
	void configuringEth1ShouldNotSelectEth10() {
		assertThat(rules(List.of(adapter("eth10", "eth10", "10.0.0.1")), List.of()).configured(List.of("eth1"))
			.interfaces()).isEmpty();
	}

	@Test
	void whenPeersAreBehindAVpnShouldListTheVpnInterfaceBeforeTheLanInterface() {
		List<LocalInterface> available = List.of(adapter("eth0", "eth0", "192.168.1.17"),
				adapter("wg0", "wg0", "10.8.0.2"));
		assertThat(
				rules(available, List.of(), "10.8.0.2").automatic(IpLiteral.parse("192.168.1.17"), true).interfaces())
			.extracting(InterfaceBinding::name)
			.containsExactly("wg0", "eth0");
	}

	@Test
	void whenCurrentInterfaceHasARouteToAPeerShouldKeepUsingThatInterface() {
		List<LocalInterface> available = List.of(adapter("eth0", "eth0", "10.0.0.1"),
				adapter("eth1", "eth1", "10.1.0.1"));
		List<InterfaceBinding> inUse = rules(available, List.of(), "10.1.0.1").automatic(null, true).interfaces();
		assertThat(rules(available, inUse, "10.0.0.1", "10.1.0.1").automatic(null, true).interfaces())
			.extracting(InterfaceBinding::name)
			.containsExactly("eth1");
	}

	@Test
	void whenVpnInterfaceGainsASecondAddressShouldKeepUsingTheCurrentAddress() {
		List<InterfaceBinding> inUse = rules(List.of(adapter("tap0", "tap0", "10.8.0.9")), List.of())
			.automatic(null, true)
			.interfaces();
		assertThat(rules(List.of(adapter("tap0", "tap0", "10.8.0.2", "10.8.0.9")), inUse).automatic(null, true)
			.interfaces()).isEqualTo(inUse);
	}

	private static InterfaceRules rules(List<LocalInterface> available, List<InterfaceBinding> inUse,
			String... towardsPeers) {
		return new InterfaceRules(GROUP, available, inUse, null,
				Stream.of(towardsPeers).map(IpLiteral::parse).toList());
	}

	private static LocalInterface adapter(String name, String displayName, String... addresses) {
		return new LocalInterface(name, displayName, name.hashCode(), false, false, true,
				VirtualAdapters.includes(name, displayName, "any"), Stream.of(addresses).map(IpLiteral::parse).toList(),
				List.of());
	}

}
