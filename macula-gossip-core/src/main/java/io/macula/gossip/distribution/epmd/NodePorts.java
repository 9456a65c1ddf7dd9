package io.macula.gossip.distribution.epmd;

import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import io.macula.gossip.distribution.epmd.EpmdException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the ports of other nodes through their hosts' EPMDs, on the calling thread.
 * When many nodes of one host are dialled at once, one NAMES request serves them all,
 * because that EPMD competes with those nodes for CPU time. Thread-safe.
 */
public final class NodePorts {

	/**
	 * Maximum number of cached hosts. A hostile EPMD can make an entry a few hundred
	 * kilobytes large.
	 */
	static final int MAX_HOSTS = 64;

	/**
	 * How long a list is valid after it arrives. A restarted node has a different port.
	 */
	private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final EpmdSettings settings;

	private final Map<String, Host> hosts = new LinkedHashMap<>();

	/**
	 * Create a resolver without connecting.
	 * @param settings the port and timeouts to use for every EPMD
	 */
	public NodePorts(EpmdSettings settings) {
		this.settings = settings;
	}

	/**
	 * Return the port of a node. Blocks for at most two requests, or while another thread
	 * fetches the host's list.
	 * @param address the address of the node's host
	 * @param name the part of the node name before the {@code @}
	 * @param since the {@link System#nanoTime()} at which the port was first needed;
	 * results of earlier requests may be stale
	 * @param cancelled returns whether the port is no longer needed, in which case no
	 * further request is sent
	 * @return the port, 1 to 65535
	 * @throws EpmdException if the response is missing or malformed, or the node is not
	 * registered
	 */
	public int find(InetAddress address, String name, long since, BooleanSupplier cancelled) throws EpmdException {
		String host = address.getHostAddress();
		EpmdClient client = new EpmdClient(host, this.settings.port(), this.settings.connectTimeout(),
				this.settings.readTimeout());
		Integer port = host(host).find(name, since, cancelled, client);
		if (port == null && !cancelled.getAsBoolean()) {
			port = client.lookUp(name).map(EpmdNode::port).orElse(null);
		}
		if (port == null) {
			throw new EpmdException(Reason.REFUSED,
					"EPMD at %s, port %d, has no node named '%s'; check that the node is running".formatted(host,
							this.settings.port(), name),
					null);
		}
		return port;
	}

	private synchronized Host host(String address) {
		Host host = this.hosts.remove(address);
		host = (host != null) ? host : new Host();
		this.hosts.put(address, host);
		if (this.hosts.size() > MAX_HOSTS) {
			this.hosts.remove(this.hosts.keySet().iterator().next());
		}
		return host;
	}

	/**
	 * The request times and cached node list of one host's EPMD.
	 */
	private static final class Host {

		private final ReentrantLock lock = new ReentrantLock();

		private @Nullable Long requestedAt;

		private @Nullable Long listedAt;

		private long freshUntil;

		private Map<String, Integer> ports = Map.of();

		private @Nullable EpmdException failure;

		/**
		 * Return a node's port from the list, or {@code null} if the node must be looked
		 * up individually. No list is fetched for a lone caller.
		 */
		@Nullable Integer find(String name, long since, BooleanSupplier cancelled, EpmdClient client) throws EpmdException {
			this.lock.lock();
			try {
				long now = System.nanoTime();
				if (!isSince(this.listedAt, since) || now - this.freshUntil >= 0) {
					boolean alone = !isSince(this.requestedAt, since);
					this.requestedAt = now;
					if (alone || cancelled.getAsBoolean()) {
						return null;
					}
					list(client);
				}
				if (this.failure != null) {
					throw this.failure;
				}
				return this.ports.get(name);
			}
			finally {
				this.lock.unlock();
			}
		}

		private void list(EpmdClient client) {
			this.ports = Map.of();
			this.failure = null;
			this.listedAt = System.nanoTime();
			try {
				this.ports = client.names();
			}
			catch (EpmdException ex) {
				// Cache only timeouts. Other failures are fast and may be transient, or
				// mean that EPMD offers no list and each node must be looked up
				// individually
				this.failure = (ex.getCause() instanceof SocketTimeoutException) ? ex : null;
			}
			this.freshUntil = System.nanoTime() + FRESH_NANOS;
		}

		private static boolean isSince(@Nullable Long time, long since) {
			return time != null && time - since >= 0;
		}

	}

}
