package io.macula.gossip.distribution.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.epmd.EpmdException;
import io.macula.gossip.distribution.epmd.NodePorts;
import io.macula.gossip.distribution.handshake.Deadline;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import io.macula.gossip.distribution.handshake.HandshakeMessages;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.link.Dial;
import io.macula.gossip.distribution.link.LinkTable;
import io.macula.gossip.net.FairHostExecutor;
import io.macula.gossip.net.NamedHost;
import org.jspecify.annotations.Nullable;

/**
 * Connects to other nodes on a dedicated thread pool, with a concurrency limit.
 */
final class Dialer {

	private static final int MAX_ADDRESSES = 4;

	/**
	 * Maximum queued attempts per thread. A longer queue would let forged names starve
	 * real nodes.
	 */
	private static final int MAX_QUEUED_PER_THREAD = 16;

	/**
	 * How long to wait for the remote node's connection to become the link, after this
	 * node's attempt has yielded to it or failed while it was in progress.
	 */
	private static final long YIELD_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final DistributionSettings settings;

	private final LinkTable table;

	private final HandshakeNode self;

	private final ScheduledExecutorService timer;

	private final Connector connector;

	private final ThreadPoolExecutor executor;

	private final FairHostExecutor hostExecutor;

	private final NodePorts ports;

	private final HeadStart headStart;

	Dialer(DistributionSettings settings, HandshakeNode self, LinkTable table, Connector connector,
			ScheduledExecutorService timer, HeadStart headStart) {
		this.headStart = headStart;
		this.settings = settings;
		this.table = table;
		this.self = self;
		this.timer = timer;
		this.connector = connector;
		int size = settings.limits().connecting();
		this.executor = settings.threads().pool("gossip-dial-" + settings.name(), size);
		this.hostExecutor = new FairHostExecutor(this.executor, size, MAX_QUEUED_PER_THREAD * size, System::nanoTime);
		this.ports = new NodePorts(settings.epmd());
	}

	/**
	 * Connect to a node, unless a link or an attempt already exists. Does not block.
	 * @param node the node
	 * @param destination where to connect, or {@code null} to use the host in the node
	 * name
	 */
	void connect(NodeName node, @Nullable Destination destination) {
		Dial dial = new Dial(node, destination);
		if (!this.table.offer(dial)) {
			return;
		}
		if (node.equals(this.settings.name()) || !HandshakeMessages.canEncode(node)) {
			this.table.fail(dial, (node.equals(this.settings.name())) ? "it is this node itself"
					: "the Erlang distribution protocol allows only ISO 8859-1 in node names");
			return;
		}
		try {
			if (this.hostExecutor.waiting() > 0 && HeadStart.connectsFirst(node, this.settings.name())) {
				this.timer.schedule(() -> submitDelayed(dial), HeadStart.BACKLOG_NANOS, TimeUnit.NANOSECONDS);
			}
			else {
				submit(dial);
			}
		}
		catch (RuntimeException | Error ex) {
			dial.end();
			throw ex;
		}
	}

	private void submitDelayed(Dial dial) {
		if (dial.isCancelled()) {
			return;
		}
		try {
			submit(dial);
		}
		catch (RuntimeException | Error ex) {
			dial.end();
			ThreadFaults.recordIfError(ex);
			this.table.fail(dial, ex.toString());
		}
	}

	private void submit(Dial dial) {
		Destination destination = dial.destination();
		if (destination != null && this.headStart.isBeingDialled(destination, dial.since(), System.nanoTime())) {
			this.timer.schedule(() -> submitDelayed(dial), HeadStart.RECHECK_NANOS, TimeUnit.NANOSECONDS);
			return;
		}
		FairHostExecutor.Task hostTask = new FairHostExecutor.Task() {

			@Override
			public boolean run() {
				try {
					return Dialer.this.run(dial);
				}
				finally {
					// End the attempt even if reporting its outcome has failed
					if (!dial.hasYielded()) {
						dial.end();
					}
				}
			}

			@Override
			public void dropped(String reason) {
				dial.end();
				Dialer.this.table.fail(dial, "the connection was not attempted: " + reason);
			}

		};
		if (destination != null) {
			this.hostExecutor.submit(destination.address(), destination.known(), hostTask);
		}
		else {
			this.hostExecutor.submit(dial.peer().host(), false, hostTask);
		}
	}

	void close() {
		this.hostExecutor.close();
		this.executor.shutdownNow();
	}

	/**
	 * Run a connection attempt.
	 * @return whether it finished within half of the timeout, which shows that the host
	 * is responsive
	 */
	private boolean run(Dial dial) {
		Deadline deadline = Deadline.after(this.settings.links().getConnectTimeout());
		try {
			dial.setTimeout(this.timer.schedule(() -> timedOut(dial, deadline), deadline.limit().toNanos(),
					TimeUnit.NANOSECONDS));
			connect(dial, this.self, deadline);
		}
		catch (HandshakeException ex) {
			if (ex.getReason() == Reason.SIMULTANEOUS) {
				yieldToIncoming(dial,
						ConnectFailure.of("both nodes connected at the same time, and its connection failed"));
			}
			else if (this.table.isAccepting(dial.peer())) {
				yieldToIncoming(dial, ConnectFailure.of(ex));
			}
			this.table.fail(dial, ConnectFailure.of(ex));
		}
		catch (UnknownHostException ex) {
			this.table.fail(dial, "its host '%s' does not resolve: %s".formatted(dial.peer().host(),
					new NamedHost(dial.peer().host()).adviceIfUnknown()));
		}
		catch (IOException ex) {
			this.table.fail(dial, ConnectFailure.of(ex));
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.recordIfError(ex);
			this.table.fail(dial, ex.toString());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			this.table.fail(dial, "this node is stopping");
		}
		return deadline.remainingNanos() > deadline.limit().toNanos() / 2;
	}

	private void timedOut(Dial dial, Deadline deadline) {
		Destination destination = dial.destination();
		String port = (destination != null && destination.port() != 0)
				? " at " + new NamedHost(dial.peer().host()).describePort(destination.address(), destination.port())
				: "";
		this.table.expire(dial, ConnectFailure.of("no link within %d ms%s. %s".formatted(deadline.limit().toMillis(),
				port, Connector.timeoutCauses(dial))));
	}

	private void yieldToIncoming(Dial dial, ConnectFailure reason) {
		this.table.yield(dial);
		try {
			dial.setTimeout(
					this.timer.schedule(() -> this.table.expire(dial, reason), YIELD_NANOS, TimeUnit.NANOSECONDS));
		}
		catch (RejectedExecutionException ex) {
			// This node is stopping
		}
	}

	private void connect(Dial dial, HandshakeNode self, Deadline deadline) throws IOException, InterruptedException {
		@Nullable IOException failure = null;
		InetAddress[] addresses = addresses(dial);
		for (int i = 0; i < Math.min(addresses.length, MAX_ADDRESSES) && !dial.isCancelled(); i++) {
			try {
				connect(dial, self, addresses[i], deadline);
				return;
			}
			catch (HandshakeException ex) {
				throw ex;
			}
			catch (IOException ex) {
				failure = (failure != null) ? failure : ex;
			}
		}
		if (failure != null) {
			throw failure;
		}
	}

	private void connect(Dial dial, HandshakeNode self, InetAddress host, Deadline deadline)
			throws IOException, InterruptedException {
		int port;
		try {
			port = port(dial, host);
		}
		catch (EpmdException ex) {
			if (ex.getReason() != EpmdException.Reason.UNREACHABLE || this.settings.links().getPort() == 0) {
				throw ex;
			}
			connectWithoutEpmd(dial, self, host, deadline, ex);
			return;
		}
		this.connector.connect(dial, self, new InetSocketAddress(host, port), deadline);
	}

	/**
	 * Fall back to this node's own port. In a cluster without EPMD, all nodes listen on
	 * the same port, as with OTP's {@code -erl_epmd_port}.
	 */
	private void connectWithoutEpmd(Dial dial, HandshakeNode self, InetAddress host, Deadline deadline,
			EpmdException noEpmd) throws IOException, InterruptedException {
		try {
			this.connector.connect(dial, self, new InetSocketAddress(host, this.settings.links().getPort()), deadline);
		}
		catch (HandshakeException ex) {
			throw ex;
		}
		catch (IOException ex) {
			noEpmd.addSuppressed(ex);
			throw noEpmd;
		}
	}

	/**
	 * Return the addresses of a node's host. A link-local address is ambiguous between
	 * interfaces, so it takes its scope from the address at which the node was
	 * discovered.
	 */
	private static InetAddress[] addresses(Dial dial) throws UnknownHostException {
		Destination destination = dial.destination();
		if (destination != null && destination.exact()) {
			return new InetAddress[] { destination.address() };
		}
		InetAddress[] addresses = InetAddress.getAllByName(dial.peer().host());
		if (destination != null && destination.address().isLinkLocalAddress()) {
			InetAddress discoveredAt = destination.address();
			for (int i = 0; i < addresses.length; i++) {
				addresses[i] = addresses[i].equals(discoveredAt) ? discoveredAt : addresses[i];
			}
		}
		return addresses;
	}

	private int port(Dial dial, InetAddress address) throws IOException {
		Destination destination = dial.destination();
		return (destination != null && destination.port() != 0) ? destination.port()
				: this.ports.find(address, dial.peer().localPart(), dial.since(), dial::isCancelled);
	}

}
