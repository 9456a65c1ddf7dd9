package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.net.FairHostExecutor;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.NamedHost;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a datagram came from the host in the node's name. Otherwise an attacker
 * could announce that name from elsewhere and make this node connect there. Thread-safe.
 */
final class HostCheck {

	private static final int THREADS = 8;

	private static final int MAX_WAITING = 1000;

	private static final long SLOW_NANOS = 1_000_000_000L;

	private final ThreadPoolExecutor resolvers;

	private final ThreadPoolExecutor comparers;

	private final FairHostExecutor lookUps;

	/**
	 * Checks names whose host is an IP address. These need no DNS, and are queued
	 * separately so that forged ones cannot delay the look-ups.
	 */
	private final FairHostExecutor comparisons;

	private final Transport transport;

	private final boolean hasPeers;

	HostCheck(Transport transport, OwnedThreads threads, boolean hasPeers) {
		this.hasPeers = hasPeers;
		this.transport = transport;
		this.resolvers = threads.pool("gossip-resolve", THREADS);
		this.comparers = threads.pool("gossip-compare", 1);
		this.lookUps = new FairHostExecutor(transport.tracked(this.resolvers), THREADS, MAX_WAITING, System::nanoTime);
		this.comparisons = new FairHostExecutor(transport.tracked(this.comparers), 1, MAX_WAITING, System::nanoTime);
	}

	/**
	 * Check the source address of a datagram. Never blocks: queries to the operating
	 * system run on another thread.
	 * @param node the node named in the datagram
	 * @param source the source address
	 * @param known whether the node was linked at that address before, which gives the
	 * check priority
	 * @param verified receives the address to dial
	 * @param rejected receives the reason for a refusal
	 */
	void check(NodeName node, InetAddress source, boolean known, Consumer<InetAddress> verified,
			BiConsumer<ConnectRefusal, String> rejected) {
		// Drop the scope: resolving its interface would query the operating system
		InetAddress literal = IpLiteral.parse(IpLiteral.withoutScope(node.host()));
		if (source.equals(literal)) {
			verified.accept(source);
			return;
		}
		FairHostExecutor executor = (literal != null) ? this.comparisons : this.lookUps;
		executor.submit(source, known, new FairHostExecutor.Task() {

			@Override
			public boolean run() {
				long begun = System.nanoTime();
				lookUp(node, source, verified, rejected);
				return System.nanoTime() - begun < SLOW_NANOS;
			}

			@Override
			public void dropped(String reason) {
				rejected.accept(ConnectRefusal.LIMITED,
						"its host '%s' was not looked up: %s".formatted(node.host(), reason));
			}

		});
	}

	void close() {
		this.lookUps.close();
		this.comparisons.close();
		this.resolvers.shutdownNow();
		this.comparers.shutdownNow();
	}

	private void lookUp(NodeName node, InetAddress source, Consumer<InetAddress> verified,
			BiConsumer<ConnectRefusal, String> rejected) {
		InetAddress[] addresses;
		@Nullable InetAddress address;
		try {
			addresses = this.transport.lookUp(node.host());
			address = NamedHost.choose(addresses, source);
		}
		catch (UnknownHostException ex) {
			rejected.accept(ConnectRefusal.UNKNOWN_HOST, "its host '%s' does not resolve: %s".formatted(node.host(),
					new NamedHost(node.host()).adviceIfUnknown()));
			return;
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.recordIfError(ex);
			rejected.accept(ConnectRefusal.UNKNOWN_HOST, "its host '" + node.host() + "' cannot be looked up: " + ex);
			return;
		}
		if (address != null) {
			verified.accept(address);
		}
		else {
			rejected.accept(ConnectRefusal.WRONG_HOST,
					"its announcement came from %s, but %s. %s".formatted(source.getHostAddress(),
							new NamedHost(node.host()).describe(addresses[0]), wrongHostCauses(node, addresses[0])));
		}
	}

	/**
	 * A node with peers chooses the interface that reaches them, so NAT is then likelier
	 * than a wrong interface.
	 */
	private String wrongHostCauses(NodeName node, InetAddress named) {
		if (named.isLoopbackAddress() || named.isAnyLocalAddress()) {
			// A default name has the address of the interface, which may be loopback
			boolean mayBeDefault = named.isLoopbackAddress() && IpLiteral.parse(node.host()) != null;
			return "Other hosts cannot reach it there: remove or correct macula.gossip.node-name%s or macula.gossip.advertised-host on that node"
				.formatted(mayBeDefault ? ", macula.gossip.interfaces" : "");
		}
		String nat = "it is behind NAT: set macula.gossip.advertised-host on it, and list its published UDP port in macula.gossip.peers";
		String name = "its name has the wrong address: correct macula.gossip.advertised-host or macula.gossip.node-name on that node, or set macula.gossip.interfaces";
		return "Likely causes: 1) %s; 2) %s".formatted(this.hasPeers ? nat : name, this.hasPeers ? name : nat);
	}

}
