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
 * Asks the EPMDs of other nodes for their ports, on the threads that need them. Where
 * many nodes of one host are connected to at once, its EPMD is asked for all of them
 * together: it is one process among them, and has no more time than any other. Safe for
 * use by several threads.
 */
public final class NodePorts {

	/**
	 * How many hosts are kept in mind. Each may hold some hundred kilobytes if its EPMD
	 * is hostile.
	 */
	static final int MAX_HOSTS = 64;

	/**
	 * For how long a list counts once it is there: a node that returns has another port.
	 */
	private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final EpmdSettings settings;

	private final Map<String, Host> hosts = new LinkedHashMap<>();

	/**
	 * Create a way to ask. Nothing is sent yet.
	 * @param settings the port of every EPMD, and how long each may take
	 */
	public NodePorts(EpmdSettings settings) {
		this.settings = settings;
	}

	/**
	 * Return the port of a node. Blocks for as long as it takes to ask, twice at most, or
	 * to wait for somebody else who asks for all.
	 * @param address where its host is
	 * @param name the node name's part before the {@code @}
	 * @param since when the port was first wanted, as {@link System#nanoTime()} tells:
	 * what was asked for before may have changed
	 * @param over says whether nobody wants it any more, so that no more is asked
	 * @return the port, 1 to 65535
	 * @throws EpmdException if there is no answer, or none that can be understood, or if
	 * the EPMD knows no such node
	 */
	public int find(InetAddress address, String name, long since, BooleanSupplier over) throws EpmdException {
		String host = address.getHostAddress();
		EpmdClient client = new EpmdClient(host, this.settings.port(), this.settings.connectTimeout(),
				this.settings.readTimeout());
		Integer port = host(host).find(name, since, over, client);
		if (port == null && !over.getAsBoolean()) {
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
	 * What an EPMD was asked, and what it said of all its nodes.
	 */
	private static final class Host {

		private final ReentrantLock lock = new ReentrantLock();

		private @Nullable Long askedAt;

		private @Nullable Long listedAt;

		private long freshUntil;

		private Map<String, Integer> ports = Map.of();

		private @Nullable EpmdException failure;

		/**
		 * Return the port of a node if the list has it, or {@code null} if the node is to
		 * be asked for by itself. Nobody needs a list who is the only one to ask.
		 */
		@Nullable Integer find(String name, long since, BooleanSupplier over, EpmdClient client) throws EpmdException {
			this.lock.lock();
			try {
				long now = System.nanoTime();
				if (!isSince(this.listedAt, since) || now - this.freshUntil >= 0) {
					boolean alone = !isSince(this.askedAt, since);
					this.askedAt = now;
					if (alone || over.getAsBoolean()) {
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
				// Others take no time, and may be over soon; or there is no list, and
				// each node has to be asked for by itself
				this.failure = (ex.getCause() instanceof SocketTimeoutException) ? ex : null;
			}
			this.freshUntil = System.nanoTime() + FRESH_NANOS;
		}

		private static boolean isSince(@Nullable Long time, long since) {
			return time != null && time - since >= 0;
		}

	}

}
