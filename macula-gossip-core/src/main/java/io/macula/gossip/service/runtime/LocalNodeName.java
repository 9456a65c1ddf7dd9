package io.macula.gossip.service.runtime;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;

import io.macula.gossip.NodeName;
import io.macula.gossip.multicast.InterfaceBinding;
import io.macula.gossip.multicast.NetworkState;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.config.GossipSettings;
import org.jspecify.annotations.Nullable;

/**
 * Holds this node's name: the configured one, or a generated one that contains the
 * address at which other nodes reach it. Not thread-safe, except for {@link #get()}.
 */
public final class LocalNodeName {

	private static final DefaultNodeNames defaultNames = new DefaultNodeNames();

	/**
	 * Announcement intervals that an interface may be missing before the name switches to
	 * the address of another one.
	 */
	private static final int GRACE_INTERVALS = 2;

	private final GossipSettings settings;

	/**
	 * The prefix of the generated name. Computed at the first start, because processes
	 * restored from one checkpoint have identical state until then.
	 */
	private @Nullable String base;

	private volatile @Nullable NodeName name;

	private @Nullable InetAddress address;

	/**
	 * This machine's addresses at the last time that the name's address was in use.
	 */
	private List<InetAddress> knownAddresses = List.of();

	private @Nullable Long missingSince;

	public LocalNodeName(GossipSettings settings) {
		this.settings = settings;
	}

	/**
	 * Return the name, or {@code null} before the first {@link #acquire}.
	 */
	public @Nullable NodeName get() {
		return this.name;
	}

	/**
	 * Acquire a name that matches the current network.
	 */
	NodeName acquire(NetworkState network) {
		release();
		NodeName acquired = this.settings.nodeName();
		if (acquired == null) {
			List<InterfaceBinding> interfaces = network.interfaces();
			this.address = interfaces.isEmpty() ? loopback() : interfaces.get(0).address();
			this.knownAddresses = network.addresses();
			this.missingSince = null;
			if (this.base == null) {
				this.base = DefaultNodeNames.base(this.settings.applicationName(), ProcessHandle.current().pid());
			}
			String host = this.settings.advertised().host();
			acquired = (host != null) ? defaultNames.acquire(this.base, host)
					: defaultNames.acquire(this.base, this.address);
		}
		this.name = acquired;
		return acquired;
	}

	/**
	 * Return whether other nodes can reach this node by its name, as far as the local
	 * interfaces show.
	 */
	boolean matches(NetworkState network) {
		InetAddress current = this.address;
		if (current == null || this.settings.advertised().host() != null) {
			return true;
		}
		// Of automatically chosen interfaces, the first one reaches the peers
		boolean firstOnly = this.settings.interfaces().isEmpty() && !this.settings.callbacks().peerSources().isEmpty();
		return network.interfaces()
			.stream()
			.limit(firstOnly ? 1 : Long.MAX_VALUE)
			.anyMatch((used) -> used.address().equals(current));
	}

	/**
	 * Return whether this node has become unreachable by its name and another name would
	 * work. A missing interface gets a grace period to return before the name switches to
	 * another interface that already existed. A new address replaces the old one
	 * immediately, and any address immediately replaces a loopback address.
	 */
	boolean isOutdated(NetworkState network, long now) {
		if (matches(network)) {
			this.knownAddresses = network.addresses();
			this.missingSince = null;
			return false;
		}
		if (this.missingSince == null) {
			this.missingSince = now;
		}
		boolean onLoopback = this.address != null && this.address.isLoopbackAddress();
		List<InterfaceBinding> interfaces = network.interfaces();
		return interfaces.stream().anyMatch((used) -> onLoopback || !this.knownAddresses.contains(used.address()))
				|| (!interfaces.isEmpty()
						&& now - this.missingSince >= GRACE_INTERVALS * this.settings.interval().toNanos());
	}

	/**
	 * Release a generated name for reuse.
	 */
	void release() {
		NodeName acquired = this.name;
		if (acquired != null && this.address != null) {
			defaultNames.release(acquired);
			this.address = null;
		}
	}

	private InetAddress loopback() {
		boolean ipv6 = this.settings.group().getAddress() instanceof Inet6Address;
		return Objects.requireNonNull(IpLiteral.parse(ipv6 ? "::1" : "127.0.0.1"));
	}

}
