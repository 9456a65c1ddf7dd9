package io.macula.gossip.distribution.node;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import io.macula.gossip.CallException;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.FanOutExecutor;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.MessageHandler;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.Payload;
import io.macula.gossip.distribution.ResponseReader;
import io.macula.gossip.distribution.epmd.EpmdNode;
import io.macula.gossip.distribution.epmd.EpmdRegistrar;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.Identifiers;
import io.macula.gossip.distribution.frame.IdleTimeoutInput;
import io.macula.gossip.distribution.handshake.Challenges;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.link.Link;
import io.macula.gossip.distribution.link.LinkMemory;
import io.macula.gossip.distribution.link.LinkReceiver;
import io.macula.gossip.distribution.link.LinkTable;
import io.macula.gossip.distribution.link.ListenerThread;
import io.macula.gossip.distribution.link.LocalLink;
import io.macula.gossip.distribution.process.CallbackExecutor;
import io.macula.gossip.distribution.process.Calls;
import io.macula.gossip.distribution.process.ControlMessageHandler;
import io.macula.gossip.distribution.process.Delivery;
import io.macula.gossip.distribution.process.DroppedMessages;
import io.macula.gossip.distribution.process.Mailbox;
import io.macula.gossip.distribution.process.Prober;
import io.macula.gossip.distribution.process.RegisteredProcesses;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * An Erlang distribution node: it listens, registers with EPMD, links to other nodes and
 * responds to their control messages. It cannot be restarted: {@link #start()} and
 * {@link #close()} take effect once. Thread-safe; only {@code start}, {@code close} and
 * {@code
 * send} with a timeout block.
 * <p>
 * Source: ERTS User's Guide, chapter "Distribution Protocol".
 */
public final class DistributionNode implements LinkLayer {

	private final DistributionSettings settings;

	private final boolean acceptsLinks;

	private final OwnedThreads threads;

	private final ScheduledThreadPoolExecutor timer;

	/**
	 * Writes to the links, each of which takes at most one thread at a time. One thread
	 * always stays, because none may be available when it is needed.
	 */
	private final ThreadPoolExecutor writers;

	/**
	 * The creation number of this node. EPMD also assigns one, but start-up would have to
	 * wait for it. The value is random, so a node that restarts under the same name gets
	 * a new one. The time is mixed in because a restored checkpoint repeats random
	 * numbers. Values up to 3 belong to nodes before OTP 23.
	 */
	private final long incarnation = Integer
		.toUnsignedLong(ThreadLocalRandom.current().nextInt() ^ (int) System.currentTimeMillis()) | 4;

	private final RegisteredProcesses processes;

	private final CallbackExecutor callbacks;

	private final Calls calls;

	private final Prober prober;

	private final Identifiers identifiers;

	private final DroppedMessages drops;

	private final ListenerThread listener;

	private final LinkTable table;

	private final LinkReceiver incoming;

	private final LocalLink local;

	private final Dialer dialer;

	private final Admission admission;

	private final AtomicReference<State> state = new AtomicReference<>(State.NEW);

	private volatile @Nullable LinkAcceptor acceptor;

	private volatile @Nullable EpmdRegistrar registrar;

	/**
	 * Create a node without starting it.
	 * @param settings the link settings
	 * @param listener receives link events
	 */
	public DistributionNode(DistributionSettings settings, DistributionListener listener) {
		this(settings, listener, true);
	}

	private DistributionNode(DistributionSettings settings, DistributionListener listener, boolean acceptsLinks) {
		this.acceptsLinks = acceptsLinks;
		this.settings = settings;
		this.threads = settings.threads();
		this.timer = this.threads.timer("gossip-timer-" + settings.name());
		this.writers = this.threads.elastic("gossip-writer-" + settings.name(), Integer.MAX_VALUE);
		// The second stands by while the first writes
		this.writers.setCorePoolSize(2);
		Executor writes = new FanOutExecutor(this.writers);
		this.listener = new ListenerThread(listener);
		this.drops = new DroppedMessages(this.listener);
		this.identifiers = new Identifiers(settings.name(), this.incarnation);
		this.processes = new RegisteredProcesses(this.identifiers);
		this.callbacks = new CallbackExecutor(this.threads, "gossip-answers-" + settings.name(),
				Calls.threads(settings.limits().calls()));
		this.calls = new Calls(this.identifiers, this.processes, this.timer, this.callbacks, settings.limits().calls());
		this.prober = new Prober(this.calls);
		this.table = new LinkTable(settings.name(), settings.limits().links(), settings.limits().linksPerHost(),
				this.listener, System::nanoTime);
		this.incoming = new ControlMessageHandler(settings.limits(), this.table, this.processes, this.calls,
				new Delivery(this.identifiers, this.table), this.drops);
		Challenges challenges = new Challenges();
		HandshakeNode self = settings.self(this.incarnation);
		this.local = new LocalLink(settings, self, this.incoming, writes);
		this.admission = new Admission(settings, self, this.table, this.prober, this.incoming, this.timer, writes,
				this.listener, challenges);
		this.dialer = new Dialer(settings, self, this.table,
				new Connector(settings, this.table, this.incoming, this.timer, writes, challenges), this.timer,
				new HeadStart(this::isAcceptingFrom, this.admission::admittedAt));
	}

	/**
	 * Create a node that has only its link to itself. It does not listen, and does not
	 * register with EPMD.
	 */
	public static DistributionNode localOnly(DistributionSettings settings, DistributionListener listener) {
		return new DistributionNode(settings, listener, false);
	}

	/**
	 * Start listening and begin to register with EPMD. Returns as soon as the port is
	 * bound.
	 * @throws IOException if the port cannot be bound
	 * @throws IllegalStateException if the node was already started or closed
	 */
	@Override
	public void start() throws IOException {
		if (!this.state.compareAndSet(State.NEW, State.STARTED)) {
			throw new IllegalStateException(
					"Node '%s' was already started or closed; create a new instance".formatted(this.settings.name()));
		}
		LinkAcceptor acceptor = this.acceptsLinks
				? LinkAcceptor.open(this.settings, this.threads, this.admission::admit) : null;
		this.acceptor = acceptor;
		this.callbacks.start();
		OwnedThreads.keep(this.writers);
		OwnedThreads.keep(this.timer);
		this.listener.start(this.threads, "gossip-links-" + this.settings.name());
		if (acceptor == null) {
			return;
		}
		register(advertised(acceptor));
		acceptor.start();
		long quarter = this.settings.links().getTickTime().toNanos() / IdleTimeoutInput.QUARTERS;
		this.timer.scheduleWithFixedDelay(this::checkForStalls, quarter, quarter, TimeUnit.NANOSECONDS);
	}

	private boolean isAcceptingFrom(InetAddress address) {
		LinkAcceptor acceptor = this.acceptor;
		return acceptor != null && acceptor.isAcceptingFrom(address);
	}

	private void checkForStalls() {
		try {
			this.table.links().forEach(Link::checkForStall);
		}
		catch (RuntimeException | Error ex) {
			// The timer would not repeat a task that throws
			ThreadFaults.recordIfError(ex);
		}
	}

	private void register(int port) {
		EpmdRegistrar registrar = new EpmdRegistrar(
				new EpmdNode(this.settings.name().localPart(), port, this.settings.links().isHidden()),
				this.settings.epmd(), (task) -> this.threads.create("gossip-epmd-" + this.settings.name(), task),
				this.listener);
		this.registrar = registrar;
		registrar.start();
	}

	@Override
	public int port() {
		LinkAcceptor acceptor = this.acceptor;
		return (acceptor != null && this.state.get() == State.STARTED) ? advertised(acceptor) : 0;
	}

	private int advertised(LinkAcceptor acceptor) {
		return Objects.requireNonNullElse(this.settings.links().getAdvertisedPort(), acceptor.port());
	}

	@Override
	public long incarnation() {
		return this.incarnation;
	}

	@Override
	public boolean encrypts() {
		return this.settings.encryption().isEnabled();
	}

	@Override
	public void connect(NodeName node, @Nullable Destination destination) {
		this.dialer.connect(node, destination);
	}

	/**
	 * Abort the link to a node, if there is one. The remote node notices at once, even if
	 * this node no longer receives anything from it.
	 * @param node the node
	 * @param reason the description passed to the listener
	 */
	@Override
	public void disconnect(NodeName node, String reason) {
		Link link = this.table.link(node);
		if (link != null) {
			link.abort(reason);
		}
	}

	/**
	 * Probe a linked node. The listener is notified if the node responds within the tick
	 * time.
	 * @param node the node
	 * @return whether there is a link to it
	 */
	@Override
	public boolean probe(NodeName node) {
		Link link = this.table.link(node);
		if (link == null) {
			return false;
		}
		this.prober.probe(link, this.settings.links().getTickTime()).thenAccept((alive) -> {
			if (alive) {
				this.table.reportProbeAnswered(link);
			}
		});
		return true;
	}

	@Override
	public Duration silence(NodeName node) {
		Link link = this.table.link(node);
		return (link != null) ? link.silence() : Duration.ZERO;
	}

	@Override
	public boolean tick(NodeName node) {
		Link link = this.table.link(node);
		return link != null && link.tick();
	}

	/**
	 * Send a message to a registered process. As in Erlang, the sender does not learn
	 * whether the message arrived or the process exists.
	 * @param node the node
	 * @param name the name of the process, 1 to 255 characters
	 * @param message the message
	 */
	@Override
	public boolean send(NodeName node, String name, Payload message) {
		Link link = route(node);
		return link != null && link.send(frame(link, name, message));
	}

	@Override
	public boolean send(NodeName node, String name, Payload message, Duration timeout) throws InterruptedException {
		Link link = route(node);
		return link != null && link.send(frame(link, name, message), TimeUnit.NANOSECONDS.convert(timeout));
	}

	private @Nullable Link route(NodeName node) {
		return node.equals(this.settings.name()) ? this.local.open() : this.table.link(node);
	}

	private byte[] frame(Link link, String name, Payload message) {
		return Frames.sendToName(this.processes.caller(), name, message.encode(link.peer().supportsTypedMessages()));
	}

	@Override
	public void sendState(NodeName node, String name, Term state) {
		Link link = this.table.link(node);
		if (link != null) {
			link.sendState(name, Frames.sendToName(this.processes.caller(), name, state));
		}
	}

	/**
	 * Call a registered {@code gen_server} asynchronously.
	 * @param node the node
	 * @param name the name of the process, 1 to 255 characters
	 * @param request the request
	 * @param timeout the maximum time to wait for the response
	 * @param reader converts the response; an exception that it throws fails the call
	 * @return the response, or a {@link CallException}, which comes at once if there is
	 * no link or no such process. The completing thread waits for no handler and no other
	 * response. Cancelling the future ends the call
	 */
	@Override
	public <T extends @Nullable Object> CompletableFuture<T> call(NodeName node, String name, Payload request,
			Duration timeout, ResponseReader<T> reader) {
		Link link = route(node);
		return (link != null)
				? this.calls.call(link, name, request.encode(link.peer().supportsTypedMessages()), timeout, reader)
				: noLink(node, name);
	}

	@Override
	public <T extends @Nullable Object> CompletableFuture<T> callOwn(NodeName node, String name, Payload request,
			Duration timeout, ResponseReader<T> reader) {
		Link link = route(node);
		return (link != null)
				? this.calls.callOwn(link, name, request.encode(link.peer().supportsTypedMessages()), timeout, reader)
				: noLink(node, name);
	}

	private static <T extends @Nullable Object> CompletableFuture<T> noLink(NodeName node, String name) {
		return Calls.failed(CallException.Reason.NODE_DOWN, name, node, "there is no link to the node");
	}

	/**
	 * Register a local process under a name, so that other nodes can send it messages.
	 * @param name the name, 1 to 255 characters
	 * @param handler handles the messages
	 * @throws IllegalArgumentException if the name is taken
	 */
	@Override
	public void register(String name, MessageHandler handler) {
		this.processes.add(new Mailbox(name, this.identifiers.nextProcess(), handler, this.settings.handlers(),
				this.settings.limits().mailbox(), this.drops));
	}

	/**
	 * End a registered process and notify the processes that monitor it.
	 * @param name the name
	 */
	@Override
	public void unregister(String name) {
		Mailbox mailbox = this.processes.remove(name);
		if (mailbox != null) {
			for (Link link : Stream.concat(this.table.links().stream(), this.local.stream()).toList()) {
				// Queue the exit signal behind the process's responses, if there is room
				link.remoteMonitors()
					.end(mailbox.process(), AtomTerm.of("normal"))
					.forEach((frame) -> sendExitSignal(link, frame));
			}
			mailbox.reportDropped();
		}
	}

	@Override
	public long droppedMessages() {
		return this.drops.total();
	}

	@Override
	public long droppedHandshakes() {
		LinkAcceptor acceptor = this.acceptor;
		return (acceptor != null) ? acceptor.droppedHandshakes() : 0;
	}

	private static void sendExitSignal(Link link, byte[] frame) {
		if (!link.sendReply(frame)) {
			link.sendControl(frame);
		}
	}

	@Override
	public void closeGracefully(NodeName node, String reason) {
		Link link = this.table.link(node);
		if (link != null) {
			link.close(reason);
		}
	}

	@Override
	public List<NodeLink> links() {
		return this.table.links().stream().map(Link::toNodeLink).toList();
	}

	@Override
	public @Nullable NodeLink link(NodeName node) {
		Link link = this.table.link(node);
		return (link != null) ? link.toNodeLink() : null;
	}

	@Override
	public @Nullable PidTerm pid(String name) {
		return this.processes.pid(name);
	}

	LinkMemory memory() {
		return this.incoming.memory();
	}

	/**
	 * Close all links so that the other nodes notice at once, unregister from EPMD and
	 * stop all threads. The listener is notified of each closed link, and receives
	 * nothing after this method returns. Takes a few seconds at most. Idempotent.
	 */
	@Override
	public void close() {
		State before = this.state.getAndSet(State.CLOSED);
		if (before == State.CLOSED) {
			return;
		}
		if (this.acceptor != null) {
			this.acceptor.close();
		}
		this.table.close("this node left the cluster");
		this.dialer.close();
		if (this.registrar != null) {
			this.registrar.close();
		}
		this.local.close("this node left the cluster");
		this.timer.shutdownNow();
		this.writers.shutdown();
		this.callbacks.close();
		this.processes.reportDropped();
		this.listener.close();
	}

	/**
	 * The lifecycle state of a node.
	 */
	private enum State {

		NEW, STARTED, CLOSED

	}

}
