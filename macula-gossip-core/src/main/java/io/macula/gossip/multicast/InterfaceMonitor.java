package io.macula.gossip.multicast;

import java.net.InetAddress;
import java.net.SocketException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Polls the local interfaces and updates the selection when they or the peers change. Not
 * thread-safe.
 */
final class InterfaceMonitor {

	private static final int MAX_PEERS = 32;

	private final Group group;

	private final List<String> configured;

	private final LocalInterfaces localInterfaces = new LocalInterfaces();

	private List<LocalInterface> available = List.of();

	private LocalNetworks networks = new LocalNetworks(Map.of());

	private @Nullable InterfaceBindings wanted;

	private @Nullable InterfaceBinding firstLan;

	private Set<InetAddress> peers = Set.of();

	private boolean hadNetwork;

	/**
	 * Create a monitor.
	 * @param group the group
	 * @param configured names, addresses or networks; empty for automatic selection
	 */
	InterfaceMonitor(Group group, List<String> configured) {
		this.group = group;
		this.configured = configured;
	}

	boolean isAutomatic() {
		return this.configured.isEmpty();
	}

	/**
	 * Poll the local interfaces and select those to use.
	 * @param open the interfaces whose sockets are open
	 * @param peers the addresses of the configured peers
	 * @return the selection; the same instance as before if nothing changed
	 */
	InterfaceBindings poll(List<InterfaceBinding> open, Set<InetAddress> peers) throws SocketException {
		List<LocalInterface> local = this.localInterfaces.list();
		InterfaceBindings bindings = this.wanted;
		if (bindings == null || local != this.available || !peers.equals(this.peers)) {
			this.peers = peers;
			this.available = local;
			this.networks = LocalNetworks.of(local);
			bindings = apply(new InterfaceRules(this.group.address(), local, open, this.firstLan, peerRouteSources()));
			this.wanted = bindings;
		}
		return bindings;
	}

	/**
	 * Return the addresses of the interfaces that were up at the last poll.
	 */
	List<InetAddress> addresses() {
		return this.available.stream().flatMap((local) -> local.addresses().stream()).toList();
	}

	/**
	 * Return the addresses of the given interfaces at the last poll.
	 */
	SelectedAddresses addressesOf(List<InterfaceBinding> interfaces) {
		return SelectedAddresses.of(interfaces, this.available);
	}

	/**
	 * Return the local networks at the last poll.
	 */
	LocalNetworks networks() {
		return this.networks;
	}

	/**
	 * Apply the rules. A machine that has had a network waits for it to return instead of
	 * falling back to loopback, because nodes on other hosts cannot be reached there.
	 */
	private InterfaceBindings apply(InterfaceRules rules) {
		if (!isAutomatic()) {
			return rules.configured(this.configured);
		}
		InterfaceBindings bindings = rules.automatic(Routes.sourceFor(this.group.address()), !this.hadNetwork);
		for (InterfaceBinding binding : bindings.interfaces()) {
			this.hadNetwork = this.hadNetwork || !binding.address().isLoopbackAddress();
			if (this.firstLan == null && rules.isLan(binding)) {
				this.firstLan = binding;
			}
		}
		return bindings;
	}

	/**
	 * Return the source addresses of the routes to the peers, most frequent first. This
	 * machine counts only if it is the only peer, as it is for the first task of a
	 * service.
	 */
	private List<InetAddress> peerRouteSources() {
		List<InetAddress> localAddresses = addresses();
		boolean alone = localAddresses.containsAll(this.peers);
		Comparator<InetAddress> byValue = Comparator.comparing(InetAddress::getAddress, Arrays::compareUnsigned);
		Map<InetAddress, Long> counts = this.peers.stream()
			.filter((peer) -> alone || !localAddresses.contains(peer))
			.sorted(byValue)
			.limit(MAX_PEERS)
			.flatMap((peer) -> Stream.ofNullable(Routes.sourceFor(peer)))
			.collect(Collectors.groupingBy((source) -> source, Collectors.counting()));
		return counts.keySet()
			.stream()
			.sorted(Comparator.<InetAddress>comparingLong((source) -> -counts.getOrDefault(source, 0L))
				.thenComparing(byValue))
			.toList();
	}

}
