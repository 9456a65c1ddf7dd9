package io.macula.gossip.multicast;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.net.IpLiteral;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InterfaceRules}.
 */
class InterfaceRulesTests {

	private static final InetAddress GROUP = address("230.1.1.251");

	private static final LocalInterface LO = lan("lo", true, false, false, "127.0.0.1", "::1");

	private static final LocalInterface ETH0 = lan("eth0", false, false, true, "192.168.1.17", "fe80::1");

	private static final LocalInterface WLAN0 = lan("wlan0", false, false, true, "10.0.0.5", "10.0.0.6");

	private static final LocalInterface TUN0 = lan("tun0", false, true, true, "10.8.0.2");

	private static final LocalInterface DOCKER0 = lan("docker0", false, false, true, "172.17.0.1");

	@Test
	void shouldChooseTheInterfaceThroughWhichTheSystemRoutesMulticast() {
		InterfaceBinding chosen = automatic("10.0.0.6", LO, ETH0, WLAN0);
		assertThat(chosen.name()).isEqualTo("wlan0");
		assertThat(chosen.address()).isEqualTo(address("10.0.0.6"));
		assertThat(chosen.reason()).isEqualTo("the system routes 230.1.1.251 through it");
	}

	@Test
	void whenSystemRoutesThroughVpnShouldPreferLan() {
		InterfaceBinding chosen = automatic("10.8.0.2", LO, TUN0, ETH0);
		assertThat(chosen.name()).isEqualTo("eth0");
		assertThat(chosen.reason()).contains("'tun0'", "not a LAN");
	}

	@Test
	void shouldPreferLanToContainerBridge() {
		assertThat(automatic("172.17.0.1", LO, DOCKER0, ETH0).name()).isEqualTo("eth0");
	}

	@Test
	void whenThereIsNoLanShouldUseVpn() {
		assertThat(automatic("10.8.0.2", LO, DOCKER0, TUN0).name()).isEqualTo("tun0");
	}

	@Test
	void whenThereIsNoMulticastRouteShouldChooseTheFirstLanInterface() {
		assertThat(automatic(null, LO, DOCKER0, ETH0, WLAN0).name()).isEqualTo("eth0");
	}

	@Test
	void shouldUseLoopbackOnlyIfThereIsNoOtherInterface() {
		assertThat(automatic("127.0.0.1", LO, ETH0).name()).isEqualTo("eth0");
		assertThat(automatic("127.0.0.1", LO, DOCKER0).name()).isEqualTo("docker0");
		InterfaceBinding chosen = automatic("127.0.0.1", LO);
		assertThat(chosen.name()).isEqualTo("lo");
		assertThat(chosen.reason()).contains("only nodes on this machine are found");
	}

	@Test
	void whenGroupIsIpv4ShouldSkipAnIpv6OnlyInterface() {
		LocalInterface onlyIpv6 = lan("eth1", false, false, true, "fe80::2");
		assertThat(automatic(null, LO, onlyIpv6).name()).isEqualTo("lo");
	}

	@Test
	void whenNoInterfaceIsUsableShouldReportTheReason() {
		LocalInterface onlyIpv6 = lan("eth1", false, false, true, "fe80::2");
		InterfaceBindings bindings = rules(GROUP, List.of(onlyIpv6), List.of(), null).automatic(null, true);
		assertThat(bindings.interfaces()).isEmpty();
		assertThat(bindings.problems()).singleElement()
			.asString()
			.contains("IPv4 address", "230.1.1.251", "eth1[fe80:0:0:0:0:0:0:2]", "macula.gossip.addr");
		assertThat(rules(GROUP, List.of(), List.of(), null).automatic(null, true).problems()).singleElement()
			.asString()
			.contains("Active interfaces: none");
	}

	@Test
	void whenNetworkIsLostShouldNotFallBackToLoopback() {
		InterfaceBindings bindings = rules(GROUP, List.of(LO), List.of(), null).automatic(null, false);
		assertThat(bindings.interfaces()).isEmpty();
		assertThat(bindings.problems()).singleElement().asString().startsWith("There is no network");
	}

	@Test
	void shouldKeepUsingTheCurrentLanInterfaceWhileThatInterfaceExists() {
		InterfaceBinding used = automatic(null, LO, ETH0, WLAN0);
		InterfaceBindings kept = rules(GROUP, List.of(LO, WLAN0, ETH0), List.of(used), null)
			.automatic(address("10.0.0.6"), false);
		assertThat(kept.interfaces()).containsExactly(used);
		InterfaceBindings moved = rules(GROUP, List.of(LO, WLAN0), List.of(used), null).automatic(address("10.0.0.6"),
				false);
		assertThat(moved.interfaces()).extracting(InterfaceBinding::name).containsExactly("wlan0");
	}

	@Test
	void whenALanInterfaceAppearsShouldStopUsingLoopbackOrVpn() {
		for (LocalInterface nonLan : List.of(LO, TUN0)) {
			InterfaceBinding used = automatic(null, nonLan);
			InterfaceBindings bindings = rules(GROUP, List.of(nonLan, ETH0), List.of(used), null).automatic(null, true);
			assertThat(bindings.interfaces()).extracting(InterfaceBinding::name).containsExactly("eth0");
		}
	}

	@Test
	void whenOriginalLanInterfaceReturnsShouldSwitchBack() {
		InterfaceBinding original = automatic(null, ETH0);
		InterfaceBinding fallback = automatic(null, WLAN0);
		InterfaceRules selector = rules(GROUP, List.of(WLAN0, ETH0), List.of(fallback), original);
		assertThat(selector.isLan(original)).isTrue();
		assertThat(selector.automatic(address("10.0.0.6"), false).interfaces()).containsExactly(original);
		LocalInterface renumbered = lan("eth0", false, false, true, "192.168.1.18");
		assertThat(rules(GROUP, List.of(WLAN0, renumbered), List.of(fallback), original).automatic(null, false)
			.interfaces()).extracting(InterfaceBinding::address).containsExactly(address("192.168.1.18"));
	}

	/**
	 * The node has switched from eth0 to wlan0. When eth0 comes back with only a
	 * link-local address (169.254.x.x), the node must stay on wlan0. Such an address
	 * often means that the interface is still waiting for DHCP.
	 */
	@Test
	void shouldNotSwitchBackToAnInterfaceThatHasOnlyALinkLocalAddress() {
		InterfaceBinding original = automatic(null, ETH0);
		InterfaceBinding fallback = automatic(null, WLAN0);
		LocalInterface linkLocalOnly = lan("eth0", false, false, true, "169.254.7.7");
		assertThat(rules(GROUP, List.of(linkLocalOnly, WLAN0), List.of(fallback), original).automatic(null, false)
			.interfaces()).containsExactly(fallback);
		assertThat(
				rules(GROUP, List.of(linkLocalOnly), List.of(fallback), original).automatic(null, false).interfaces())
			.extracting(InterfaceBinding::address)
			.containsExactly(address("169.254.7.7"));
		InterfaceBinding linkLocalBinding = automatic(null, linkLocalOnly);
		assertThat(
				rules(GROUP, List.of(linkLocalOnly, WLAN0), List.of(linkLocalBinding), original).automatic(null, false)
					.interfaces())
			.extracting(InterfaceBinding::name)
			.containsExactly("wlan0");
		assertThat(automatic(null, linkLocalOnly, WLAN0).name()).isEqualTo("wlan0");
	}

	@Test
	void whenInterfaceReturnsWithTwoAddressesShouldChooseThePreviouslyUsedAddress() {
		InterfaceBinding original = automatic("10.0.0.6", WLAN0);
		InterfaceRules selector = rules(GROUP, List.of(WLAN0), List.of(), original);
		assertThat(selector.automatic(null, false).interfaces()).containsExactly(original);
	}

	@Test
	void vpnShouldNotCountAsLan() {
		InterfaceBinding vpn = automatic(null, TUN0);
		assertThat(rules(GROUP, List.of(TUN0), List.of(), null).isLan(vpn)).isFalse();
	}

	@Test
	void shouldUseLinkLocalAddressOnlyUntilARoutableAddressIsAvailable() {
		InetAddress group = address("ff15::251");
		LocalInterface early = lan("eth0", false, false, true, "fe80::1");
		LocalInterface later = lan("eth0", false, false, true, "fe80::1", "fd00::1");
		InterfaceBinding used = rules(group, List.of(early), List.of(), null).automatic(null, true).interfaces().get(0);
		assertThat(used.address()).isEqualTo(address("fe80::1"));
		InterfaceRules selector = rules(group, List.of(later), List.of(used), used);
		assertThat(selector.automatic(null, true).interfaces()).extracting(InterfaceBinding::address)
			.containsExactly(address("fd00::1"));
		assertThat(selector.configured(List.of("eth0")).interfaces()).extracting(InterfaceBinding::address)
			.containsExactly(address("fd00::1"));
		assertThat(selector.configured(List.of("fe80::1")).interfaces()).extracting(InterfaceBinding::address)
			.containsExactly(address("fe80::1"));
	}

	@Test
	void routableAddressShouldBeChosenEvenIfTheRouteUsesALinkLocalAddress() {
		LocalInterface eth0 = lan("eth0", false, false, true, "fe80::1", "fd00::1");
		InterfaceBindings bindings = rules(address("ff15::251"), List.of(LO, eth0), List.of(), null)
			.automatic(address("fe80::1"), true);
		assertThat(bindings.interfaces()).extracting(InterfaceBinding::address).containsExactly(address("fd00::1"));
	}

	@Test
	void ipv4GroupShouldNotFallBackToLoopbackOnAnIpv6OnlyLan() {
		LocalInterface ipv6 = lan("eth0", false, false, true, "fd00::1");
		InterfaceBindings bindings = rules(GROUP, List.of(LO, ipv6), List.of(), null).automatic(null, true);
		assertThat(bindings.interfaces()).isEmpty();
		assertThat(bindings.problems()).singleElement().asString().contains("IPv4 address", "macula.gossip.addr");
	}

	@Test
	void interfaceShouldBeSelectableByIndex() {
		assertThat(configured(String.valueOf(ETH0.index()))).extracting(InterfaceBinding::name).containsExactly("eth0");
	}

	@Test
	void errorMessageShouldListAtMostTenInterfaces() {
		List<LocalInterface> many = IntStream.range(0, 15)
			.mapToObj((i) -> lan("veth" + i, false, false, true, "fe80::" + i))
			.toList();
		assertThat(rules(GROUP, many, List.of(), null).automatic(null, true).problems()).singleElement()
			.asString()
			.contains("veth9[")
			.contains(" and 5 more. ")
			.doesNotContain("veth10");
	}

	@Test
	void whenInterfaceGainsAnAddressShouldKeepUsingTheCurrentAddress() {
		InterfaceBinding used = configured("10.0.0.6").get(0);
		InterfaceBindings bindings = rules(GROUP, List.of(WLAN0), List.of(used), null)
			.configured(List.of("10.0.0.0/8"));
		assertThat(bindings.interfaces()).extracting(InterfaceBinding::address).containsExactly(address("10.0.0.6"));
	}

	@Test
	void whenGroupIsIpv6ShouldChooseIpv6Address() {
		InterfaceRules selector = rules(address("ff02::251"), List.of(LO, ETH0), List.of(), null);
		assertThat(selector.automatic(null, true).interfaces()).extracting(InterfaceBinding::address)
			.containsExactly(address("fe80::1"));
	}

	@Test
	void shouldPreferRoutableAddressToLinkLocal() {
		LocalInterface eth2 = lan("eth2", false, false, true, "fe80::2", "fd00::2");
		InterfaceRules selector = rules(address("ff02::251"), List.of(eth2), List.of(), null);
		assertThat(selector.automatic(null, true).interfaces()).extracting(InterfaceBinding::address)
			.containsExactly(address("fd00::2"));
	}

	@Test
	void interfacesShouldBeSelectableByNameOrAddressOrSubnet() {
		assertThat(configured("eth0")).extracting(InterfaceBinding::name).containsExactly("eth0");
		assertThat(configured("10.0.0.6")).extracting(InterfaceBinding::address).containsExactly(address("10.0.0.6"));
		assertThat(configured("10.0.0.0/8")).extracting(InterfaceBinding::name).containsExactly("wlan0", "tun0");
		assertThat(configured("eth0", "192.168.0.0/16", "lo")).extracting(InterfaceBinding::name)
			.containsExactly("eth0", "lo");
		assertThat(configured("eth0")).extracting(InterfaceBinding::reason).containsExactly("configured as 'eth0'");
	}

	@Test
	void errorForAMissingInterfaceShouldListTheAvailableInterfaces() {
		InterfaceBindings bindings = select("eth0", "eth7");
		assertThat(bindings.interfaces()).extracting(InterfaceBinding::name).containsExactly("eth0");
		assertThat(bindings.problems()).singleElement()
			.asString()
			.contains("'eth7'", "IPv4", "eth0[192.168.1.17, ", "tun0[10.8.0.2]", "macula.gossip.interfaces");
	}

	private static List<InterfaceBinding> configured(String... patterns) {
		return select(patterns).interfaces();
	}

	private static InterfaceBindings select(String... patterns) {
		return rules(GROUP, List.of(LO, ETH0, WLAN0, TUN0), List.of(), null).configured(List.of(patterns));
	}

	private static InterfaceBinding automatic(@Nullable String routed, LocalInterface... available) {
		InetAddress address = (routed != null) ? address(routed) : null;
		InterfaceBindings bindings = rules(GROUP, List.of(available), List.of(), null).automatic(address, true);
		assertThat(bindings.problems()).isEmpty();
		assertThat(bindings.interfaces()).hasSize(1);
		return bindings.interfaces().get(0);
	}

	private static InterfaceRules rules(InetAddress group, List<LocalInterface> available, List<InterfaceBinding> inUse,
			@Nullable InterfaceBinding original) {
		return new InterfaceRules(group, available, inUse, original, List.of());
	}

	private static LocalInterface lan(String name, boolean loopback, boolean pointToPoint, boolean multicast,
			String... addresses) {
		return new LocalInterface(name, name, name.hashCode(), loopback, pointToPoint, multicast,
				VirtualAdapters.includes(name, name, "Linux"),
				Stream.of(addresses).map(InterfaceRulesTests::address).toList(), List.of());
	}

	private static InetAddress address(String text) {
		InetAddress address = IpLiteral.parse(text);
		assertThat(address).isNotNull();
		return address;
	}

}
