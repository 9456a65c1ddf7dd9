package io.macula.gossip.multicast;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.IpNetwork;
import org.jspecify.annotations.Nullable;

/**
 * Selects the interfaces to use from a snapshot of the local interfaces.
 */
final class InterfaceRules {

	private static final int MAX_DESCRIBED = 10;

	private final InetAddress group;

	private final List<LocalInterface> available;

	private final List<InterfaceBinding> inUse;

	private final @Nullable InterfaceBinding firstLan;

	private final List<InetAddress> peerRouteSources;

	/**
	 * Create rules.
	 * @param group the group
	 * @param available the interfaces that are up
	 * @param inUse the interfaces in use, which are kept while they qualify, so that an
	 * additional address causes no switch
	 * @param firstLan the first LAN interface ever selected, which is preferred whenever
	 * it is available, or {@code null}
	 * @param peerRouteSources the source addresses of the routes to the peers, most
	 * frequent first
	 */
	InterfaceRules(InetAddress group, List<LocalInterface> available, List<InterfaceBinding> inUse,
			@Nullable InterfaceBinding firstLan, List<InetAddress> peerRouteSources) {
		this.peerRouteSources = peerRouteSources;
		this.group = group;
		this.available = available;
		this.inUse = inUse;
		this.firstLan = firstLan;
	}

	/**
	 * Select the configured interfaces.
	 * @param wanted names, addresses or networks
	 * @return the matching interfaces, and a problem for each entry without a match
	 */
	InterfaceBindings configured(List<String> wanted) {
		List<InterfaceBinding> bindings = new ArrayList<>();
		List<String> problems = new ArrayList<>();
		for (String pattern : wanted) {
			List<InterfaceBinding> matches = matches(pattern);
			if (matches.isEmpty()) {
				problems.add("No active interface with an %2$s address matches '%1$s'. Active interfaces: %3$s. "
					.formatted(pattern, family(), describeAvailable())
						+ "It will be used when it appears. If the name is wrong, correct macula.gossip.interfaces.");
			}
			for (InterfaceBinding match : matches) {
				if (bindings.stream().noneMatch((other) -> other.name().equals(match.name()))) {
					bindings.add(match);
				}
			}
		}
		return new InterfaceBindings(bindings, problems);
	}

	/**
	 * Select automatically: the interface that reaches the peers, or else the LAN.
	 * @param routed the source address of the route to the group, or {@code null} if
	 * there is no route
	 * @param mayBeLoopback whether to fall back to the loopback interface
	 * @return the selection, or why it is empty
	 */
	InterfaceBindings automatic(@Nullable InetAddress routed, boolean mayBeLoopback) {
		InterfaceBinding chosen = better(better(firstLanBinding(), currentLanBinding()), choose(routed, mayBeLoopback));
		InterfaceBinding toPeers = toPeers();
		if (toPeers != null && (chosen == null || !chosen.socketKey().equals(toPeers.socketKey()))) {
			// Peers behind a VPN do not replace the nodes on the LAN
			boolean both = chosen != null && isLan(chosen) && !isLan(toPeers);
			return new InterfaceBindings(both ? List.of(toPeers, chosen) : List.of(toPeers), List.of());
		}
		if (chosen != null) {
			return new InterfaceBindings(List.of(chosen), List.of());
		}
		return new InterfaceBindings(List.of(), List
			.of("There is no network: no active external interface has an %s address, which the group %s needs. Active interfaces: %s. "
				.formatted(family(), this.group.getHostAddress(), describeAvailable())
					+ "One will be used when it appears. For the other IP version, change macula.gossip.addr."));
	}

	/**
	 * Return whether an interface appears to be a LAN interface.
	 */
	boolean isLan(InterfaceBinding binding) {
		return find((candidate) -> candidate.index() == binding.index() && candidate.isLan()) != null;
	}

	/**
	 * Return the interface that reaches the peers. An interface in use is kept as long as
	 * it reaches any of them.
	 */
	private @Nullable InterfaceBinding toPeers() {
		List<InterfaceBinding> reaching = new ArrayList<>();
		for (InetAddress source : this.peerRouteSources) {
			LocalInterface candidate = find((local) -> !local.loopback() && local.addresses().contains(source));
			if (candidate != null) {
				reaching.add(binding(candidate, source, "the system routes the peers through it"));
			}
		}
		return reaching.stream()
			.min(Comparator
				.comparing((binding) -> this.inUse.stream().noneMatch((used) -> used.index() == binding.index())))
			.orElse(null);
	}

	private List<InterfaceBinding> matches(String pattern) {
		InetAddress literal = IpLiteral.parse(pattern);
		IpNetwork network = IpNetwork.parse(pattern);
		List<LocalInterface> named = named(pattern);
		List<InterfaceBinding> matches = new ArrayList<>();
		for (LocalInterface candidate : this.available) {
			Predicate<InetAddress> fits = (network != null) ? network::contains
					: (address) -> address.equals(literal) || named.contains(candidate);
			candidate.addressesFor(this.group)
				.stream()
				.filter(fits)
				.min(Comparator.<InetAddress, Boolean>comparing((address) -> !isInUse(candidate, address))
					.thenComparing((address) -> !this.peerRouteSources.contains(address)))
				.ifPresent((address) -> matches.add(new InterfaceBinding(candidate.name(), candidate.index(), address,
						"configured as '" + pattern + "'")));
		}
		return matches;
	}

	/**
	 * Return the interfaces with the given name. If there are none, return those whose
	 * display name contains the text, preferring physical ones.
	 */
	private List<LocalInterface> named(String pattern) {
		Stream<Predicate<LocalInterface>> rules = Stream.of((candidate) -> candidate.isNamed(pattern),
				(candidate) -> candidate.isDescribedBy(pattern) && !candidate.virtual(),
				(candidate) -> candidate.isDescribedBy(pattern));
		return rules.map((rule) -> this.available.stream().filter(rule).toList())
			.filter((found) -> !found.isEmpty())
			.findFirst()
			.orElse(List.of());
	}

	private @Nullable InterfaceBinding firstLanBinding() {
		InterfaceBinding before = this.firstLan;
		LocalInterface current = (before != null)
				? find((candidate) -> candidate.isLan() && candidate.name().equals(before.name())) : null;
		if (before == null || current == null) {
			return null;
		}
		return binding(current, stableAddress(current, before.address()), before.reason());
	}

	/**
	 * Return the first binding, unless it is missing, or its address is link-local and
	 * the other's is not. A network that assigns no addresses may have no other hosts
	 * either.
	 */
	private static @Nullable InterfaceBinding better(@Nullable InterfaceBinding first,
			@Nullable InterfaceBinding other) {
		return (first == null
				|| (other != null && first.address().isLinkLocalAddress() && !other.address().isLinkLocalAddress()))
						? other : first;
	}

	private @Nullable InterfaceBinding currentLanBinding() {
		for (InterfaceBinding used : this.inUse) {
			if (find((candidate) -> candidate.isLan() && isInUse(candidate, used.address())) != null) {
				return used;
			}
		}
		return null;
	}

	/**
	 * Return whether an address is in use and should be kept. A new interface has only a
	 * link-local address at first, which is kept only until a routable one appears.
	 */
	private boolean isInUse(LocalInterface candidate, InetAddress address) {
		List<InetAddress> addresses = candidate.addressesFor(this.group);
		return addresses.contains(address) && (!address.isLinkLocalAddress() || addresses.get(0).isLinkLocalAddress())
				&& this.inUse.stream()
					.anyMatch((used) -> used.index() == candidate.index() && used.address().equals(address));
	}

	private @Nullable InterfaceBinding choose(@Nullable InetAddress routed, boolean mayBeLoopback) {
		LocalInterface preferred = (routed != null) ? find((candidate) -> candidate.addresses().contains(routed))
				: null;
		if (preferred != null && preferred.isLan()) {
			return binding(preferred, stableAddress(preferred, Objects.requireNonNull(routed)),
					"the system routes " + this.group.getHostAddress() + " through it");
		}
		LocalInterface lan = find(
				(candidate) -> candidate.isLan() && !candidate.addressesFor(this.group).get(0).isLinkLocalAddress());
		lan = (lan != null) ? lan : find(LocalInterface::isLan);
		if (lan != null) {
			String why = (preferred != null)
					? "the system routes the group through '" + preferred.name() + "', which is not a LAN interface"
					: "the system has no route to the group, and this is the first LAN interface";
			return binding(lan, why);
		}
		if (preferred != null && !preferred.loopback()) {
			return binding(preferred, Objects.requireNonNull(routed),
					"the system routes the group through it, and there is no LAN interface");
		}
		LocalInterface other = find((candidate) -> candidate.multicast() && !candidate.loopback());
		if (other != null) {
			return binding(other, "it carries multicast, and there is no LAN interface");
		}
		LocalInterface loopback = (mayBeLoopback && !hasNetworkOfOtherFamily()) ? find(LocalInterface::loopback) : null;
		return (loopback != null)
				? binding(loopback, "there is no other interface: only nodes on this machine are found") : null;
	}

	/**
	 * Replace a link-local source address with the interface's best address. The system
	 * routes from a link-local address until the others are ready for use.
	 */
	private InetAddress stableAddress(LocalInterface preferred, InetAddress routed) {
		return routed.isLinkLocalAddress() ? preferred.addressesFor(this.group).get(0) : routed;
	}

	private boolean hasNetworkOfOtherFamily() {
		return this.available.stream()
			.filter((candidate) -> candidate.multicast() && !candidate.loopback() && !candidate.virtual())
			.anyMatch(
					(candidate) -> candidate.addresses().stream().anyMatch((address) -> !address.isLinkLocalAddress()));
	}

	private @Nullable LocalInterface find(Predicate<LocalInterface> wanted) {
		return this.available.stream()
			.filter((candidate) -> !candidate.addressesFor(this.group).isEmpty())
			.filter(wanted)
			.findFirst()
			.orElse(null);
	}

	private InterfaceBinding binding(LocalInterface chosen, String reason) {
		return binding(chosen, chosen.addressesFor(this.group).get(0), reason);
	}

	/**
	 * Create a binding. The address in use is kept when other addresses are added or
	 * removed.
	 */
	private InterfaceBinding binding(LocalInterface chosen, InetAddress preferred, String reason) {
		List<InetAddress> addresses = chosen.addressesFor(this.group);
		InetAddress address = addresses.stream()
			.filter((candidate) -> isInUse(chosen, candidate))
			.findFirst()
			.orElse(addresses.contains(preferred) ? preferred : addresses.get(0));
		return new InterfaceBinding(chosen.name(), chosen.index(), address, reason);
	}

	private String family() {
		return (this.group instanceof Inet4Address) ? "IPv4" : "IPv6";
	}

	private String describeAvailable() {
		if (this.available.isEmpty()) {
			return "none";
		}
		String described = this.available.stream()
			.limit(MAX_DESCRIBED)
			.map(LocalInterface::describe)
			.collect(Collectors.joining(", "));
		int more = this.available.size() - MAX_DESCRIBED;
		return (more > 0) ? described + " and " + more + " more" : described;
	}

}
