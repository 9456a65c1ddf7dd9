package io.macula.gossip.distribution.epmd;

import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.distribution.epmd.EpmdException.Reason;
import io.macula.gossip.net.Backoff;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node registered with its host's EPMD from {@link #start()} to {@link #close()}.
 * It uses any EPMD that responds on 127.0.0.1. If none does and the settings allow it,
 * this process starts an embedded EPMD. When several processes try, the first to bind the
 * port wins and the others register with it. The registration's connection closes when
 * that EPMD exits. The procedure then restarts immediately, so another process takes over
 * within 2 s. Thread-safe; all blocking work runs on one thread.
 */
public final class EpmdRegistrar implements AutoCloseable {

	private static final Log logger = LogFactory.getLog(EpmdRegistrar.class);

	/**
	 * The address at which BEAM nodes also look for their host's EPMD.
	 */
	private static final String LOCALHOST = "127.0.0.1";

	private static final Duration INITIAL_BACKOFF = Duration.ofMillis(20);

	/**
	 * Short enough for all nodes of a host to be registered within 2 s of a take-over.
	 */
	private static final Duration MAX_BACKOFF = Duration.ofSeconds(1);

	private static final long CLOSE_MILLIS = 2000;

	private final EpmdNode node;

	private final EpmdSettings settings;

	private final EpmdListener listener;

	private final EpmdClock clock;

	private final Backoff backoff;

	private final EpmdClient client;

	private final Thread thread;

	private final AtomicBoolean started = new AtomicBoolean();

	private final CountDownLatch closing = new CountDownLatch(1);

	private volatile @Nullable EpmdRegistration registration;

	private volatile @Nullable EmbeddedEpmd embedded;

	private @Nullable String lastFailure;

	private boolean closedBefore;

	/**
	 * Create a registrar without starting it.
	 * @param node the node to register
	 * @param settings the EPMD settings
	 * @param threads creates the registrar's single thread
	 * @param listener notified of registration changes, on that thread
	 */
	public EpmdRegistrar(EpmdNode node, EpmdSettings settings, ThreadFactory threads, EpmdListener listener) {
		this(node, settings, threads, listener, new EpmdClock(), new SplittableRandom());
	}

	EpmdRegistrar(EpmdNode node, EpmdSettings settings, ThreadFactory threads, EpmdListener listener, EpmdClock clock,
			RandomGenerator random) {
		this.node = node;
		this.settings = settings;
		this.listener = listener;
		this.clock = clock;
		this.backoff = new Backoff(INITIAL_BACKOFF, MAX_BACKOFF, random);
		this.client = new EpmdClient(LOCALHOST, settings.port(), settings.connectTimeout(), settings.readTimeout());
		this.thread = threads.newThread(this::run);
	}

	/**
	 * Start registering the node in the background.
	 * @throws IllegalStateException if this was started or closed before
	 */
	public void start() {
		if (!this.started.compareAndSet(false, true)) {
			throw new IllegalStateException(
					"Registrar of '%s' was started or closed before: create another".formatted(this.node.name()));
		}
		this.thread.start();
	}

	/**
	 * Return whether this registrar is running an embedded EPMD.
	 * @return {@code true} if it is
	 */
	public boolean isEmbedded() {
		EmbeddedEpmd embedded = this.embedded;
		return embedded != null && embedded.isRunning();
	}

	/**
	 * Unregister the node and close the embedded EPMD, if any. Other nodes on this host
	 * detect that immediately and register elsewhere. Blocks until done, but waits at
	 * most 2 s for a registration attempt in progress. Such an attempt ends within its
	 * timeouts and is discarded. The listener is not notified.
	 */
	@Override
	public void close() {
		this.closing.countDown();
		close(this.registration);
		if (this.started.compareAndSet(false, true) || Thread.currentThread() == this.thread) {
			return;
		}
		try {
			this.thread.join(CLOSE_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void run() {
		try {
			while (!isClosing()) {
				registerAndHold();
			}
		}
		finally {
			close(this.registration);
			close(this.embedded);
		}
	}

	/**
	 * Register and hold the registration. Survives any failure, because without this
	 * thread the node would never be registered again.
	 */
	private void registerAndHold() {
		EpmdRegistration registration = null;
		try {
			registration = register();
			if (registration != null) {
				hold(registration);
			}
			else {
				this.clock.pause(Duration.ofNanos(this.backoff.nextNanos()), this.closing);
			}
		}
		catch (InterruptedException ex) {
			// Interrupts are ignored; only close() ends this thread
			close(registration);
		}
		catch (RuntimeException | Error ex) {
			close(registration);
			logFailure(ex);
			ThreadFaults.pause();
		}
	}

	private void logFailure(Throwable failure) {
		ThreadFaults.recordIfError(failure);
		try {
			logger.warn("Failed to register '%s' with EPMD; retrying: %s".formatted(this.node.name(), failure));
		}
		catch (RuntimeException | Error ex) {
			// Logging may fail for the same reason, and this thread must survive
		}
	}

	private boolean isClosing() {
		return this.closing.getCount() == 0;
	}

	private @Nullable EpmdRegistration register() {
		try {
			return this.client.register(this.node);
		}
		catch (EpmdException ex) {
			if (ex.getReason() != Reason.UNREACHABLE || !this.settings.embedded() || isEmbedded() || isClosing()) {
				failed(ex);
				return null;
			}
		}
		EpmdException bindFailure = startEmbedded();
		try {
			return this.client.register(this.node);
		}
		catch (EpmdException ex) {
			failed((bindFailure != null && ex.getReason() == Reason.UNREACHABLE) ? bindFailure : ex);
			return null;
		}
	}

	/**
	 * Start the embedded EPMD.
	 * @return the failure, most likely because another process bound the port first, or
	 * {@code null} on success
	 */
	private @Nullable EpmdException startEmbedded() {
		try {
			this.embedded = EmbeddedEpmd.start(this.settings.port(), this.settings.bindAddresses(),
					this.settings.scope(), this.settings.limits());
			logger.debug("Serving EPMD on TCP port " + this.settings.port());
			return null;
		}
		catch (EpmdException ex) {
			return ex;
		}
	}

	private void hold(EpmdRegistration registration) throws InterruptedException {
		this.registration = registration;
		if (isClosing()) {
			return;
		}
		this.lastFailure = null;
		this.closedBefore = false;
		long since = this.clock.nanoTime();
		notifyListener((listener) -> listener.registered(registration.creation()));
		EpmdException loss = registration.awaitEnd();
		if (loss == null) {
			return;
		}
		notifyListener((listener) -> listener.lost(message(loss)));
		// Back off, or an EPMD that drops registrations immediately would cause a busy
		// loop
		if (this.clock.nanoTime() - since < MAX_BACKOFF.toNanos()) {
			this.clock.pause(Duration.ofNanos(this.backoff.nextNanos()), this.closing);
		}
		else {
			this.backoff.reset();
		}
	}

	private void failed(EpmdException ex) {
		// A process that is being killed briefly still accepts connections and then
		// resets them, so the first reset is not reported
		boolean transientFailure = ex.getReason() == Reason.CLOSED && !this.closedBefore;
		this.closedBefore = ex.getReason() == Reason.CLOSED;
		if (transientFailure) {
			return;
		}
		String reason = message(ex);
		if (!isClosing() && !reason.equals(this.lastFailure)) {
			this.lastFailure = reason;
			notifyListener((listener) -> listener.failed(reason, ex.getReason() == Reason.REFUSED));
		}
	}

	private void notifyListener(Consumer<EpmdListener> notification) {
		try {
			notification.accept(this.listener);
		}
		catch (RuntimeException ex) {
			logger.warn("A listener of the EPMD registration of '%s' failed".formatted(this.node.name()), ex);
		}
	}

	private static String message(EpmdException ex) {
		return Objects.requireNonNull(ex.getMessage());
	}

	private static void close(@Nullable EpmdRegistration registration) {
		if (registration != null) {
			registration.close();
		}
	}

	private void close(@Nullable EmbeddedEpmd embedded) {
		if (embedded != null) {
			embedded.close(new EpmdDaemon("epmd", this.settings.port(), this.settings.bindAddresses()));
		}
	}

}
