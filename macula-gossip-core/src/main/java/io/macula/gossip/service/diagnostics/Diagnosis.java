package io.macula.gossip.service.diagnostics;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipInterface;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.multicast.InterfaceBinding;
import io.macula.gossip.multicast.Origin;
import io.macula.gossip.net.LikelyCauses;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.support.PrivateScheduler;
import org.jspecify.annotations.Nullable;

import org.springframework.context.Lifecycle;

/**
 * Tracks the problems that keep a session from sending or receiving announcements on the
 * interfaces in use. Thread-safe.
 */
public final class Diagnosis {

	private static final int TOLERATED_INTERVALS = 3;

	private static final long MIN_TOLERANCE_NANOS = Duration.ofSeconds(2).toNanos();

	private final GossipSettings settings;

	private final Refusals refusals;

	private final long tolerance;

	/**
	 * Whether it is a problem if this node's multicast announcements do not loop back.
	 */
	private final boolean expectsLoopback;

	/**
	 * Uses {@link System#nanoTime()}, as {@link ThreadFaults} does, even if the session
	 * has another clock.
	 */
	private final long startedAt = System.nanoTime();

	private volatile Map<InterfaceBinding, InterfaceState> interfaces = Map.of();

	private volatile long lastTickAt;

	private boolean blockExplained;

	private volatile @Nullable String receiveFailure;

	private final Registration registration;

	private final KeyMismatch keyMismatch;

	private volatile @Nullable Long fullAt;

	/**
	 * Create a diagnosis.
	 * @param settings the settings
	 * @param refusals notified of the result of each datagram
	 * @param now the current monotonic time in nanoseconds
	 */
	public Diagnosis(GossipSettings settings, Refusals refusals, long now) {
		this.settings = settings;
		this.refusals = refusals;
		this.tolerance = Math.max(TOLERATED_INTERVALS * settings.interval().toNanos(), MIN_TOLERANCE_NANOS);
		this.registration = new Registration(settings.interval(), settings.links().isEmbeddedEpmd(),
				settings.epmdIsOptional());
		this.keyMismatch = new KeyMismatch(settings);
		this.expectsLoopback = settings.callbacks().peerSources().isEmpty();
		this.lastTickAt = now;
		this.blockExplained = isSchedulerStopped();
	}

	/**
	 * Record a change of the interfaces in use.
	 */
	public synchronized void networkChanged(List<InterfaceBinding> inUse, long now) {
		Map<InterfaceBinding, InterfaceState> states = new LinkedHashMap<>();
		for (InterfaceBinding used : inUse) {
			InterfaceState known = this.interfaces.get(used);
			states.put(used, (known != null) ? known : new InterfaceState(now));
		}
		this.interfaces = states;
	}

	public synchronized void ticked(long now) {
		this.lastTickAt = now;
		this.blockExplained = false;
	}

	/**
	 * Describe a loop that the application's scheduler has not run, once until it runs
	 * again.
	 */
	public synchronized @Nullable String takeUnreportedBlock(long now) {
		if (this.blockExplained || !isLoopBlocked(now)
				|| this.settings.collaborators().taskScheduler() instanceof PrivateScheduler) {
			return null;
		}
		this.blockExplained = true;
		if (isSchedulerStopped()) {
			return null;
		}
		return "Cluster '%s': the gossip loop has not run for %d ms, which makes health DOWN and pauses failure detection. Either this process was paused, or another task has blocked the loop's TaskScheduler. If other tasks use that scheduler, give the loop a scheduler of its own. In Spring Boot, the loop uses the bean named gossipTaskScheduler."
			.formatted(this.settings.cluster(), Duration.ofNanos(now - this.lastTickAt).toMillis());
	}

	/**
	 * Spring can stop the scheduler before this node, and restart it after this node.
	 */
	private boolean isSchedulerStopped() {
		return this.settings.collaborators().taskScheduler() instanceof Lifecycle lifecycle && !lifecycle.isRunning();
	}

	private boolean isLoopBlocked(long now) {
		return !this.settings.standalone() && now - this.lastTickAt > this.tolerance;
	}

	/**
	 * Record a received datagram. Very cheap if the datagram was accepted.
	 */
	public void received(AnnouncementResult result, @Nullable RefusalCause cause, InetSocketAddress source,
			Origin origin) {
		if (this.receiveFailure != null) {
			this.receiveFailure = null;
		}
		this.refusals.received(result, cause, source);
		if (cause == RefusalCause.COOKIE) {
			this.keyMismatch.seenFrom(source.getAddress());
		}
		if (result == AnnouncementResult.OWN && origin.sentBy() != null) {
			ownReceived(origin.sentBy(), this.settings.transport().nanoTime());
		}
		else if (result == AnnouncementResult.CONFLICT && isLocalAddress(source.getAddress())) {
			this.registration.duplicateNameReceived(this.settings.transport().nanoTime());
		}
	}

	private boolean isLocalAddress(InetAddress address) {
		return this.interfaces.keySet().stream().anyMatch((used) -> used.address().equals(address));
	}

	void ownReceived(InterfaceBinding sentBy, long now) {
		InterfaceState state = this.interfaces.get(sentBy);
		if (state != null) {
			state.ownReceivedAt = now;
			state.sentSinceReceived.set(0);
		}
	}

	/**
	 * Record that a new node was refused because the member table is full.
	 */
	public void tableFull(long now) {
		this.fullAt = now;
	}

	public void sent(InterfaceBinding on, @Nullable String failure) {
		InterfaceState state = this.interfaces.get(on);
		if (state != null) {
			state.sendFailure = failure;
			state.sentSinceReceived.incrementAndGet();
		}
	}

	public void receiveFailed(String failure) {
		this.receiveFailure = failure;
	}

	public Registration registration() {
		return this.registration;
	}

	public KeyMismatch keyMismatch() {
		return this.keyMismatch;
	}

	public List<GossipInterface> interfaces(WallClock wallClock) {
		List<GossipInterface> described = new ArrayList<>();
		this.interfaces.forEach((used, state) -> {
			Long ownReceivedAt = state.ownReceivedAt;
			described.add(new GossipInterface(used.name(), used.address(), used.reason(),
					(ownReceivedAt != null) ? wallClock.toInstant(ownReceivedAt) : null, state.sendFailure));
		});
		return described;
	}

	/**
	 * Return the problems that also affect the nodes that are already connected.
	 */
	public List<String> failures(long now) {
		List<String> problems = new ArrayList<>();
		if (isLoopBlocked(now)) {
			problems
				.add("The gossip loop has not run for %d ms: the TaskScheduler that it uses is blocked or shut down."
					.formatted(Duration.ofNanos(now - this.lastTickAt).toMillis()));
		}
		String fault = ThreadFaults.recentFailure(this.startedAt);
		if (fault != null) {
			problems.add(fault + ".");
		}
		String unencrypted = this.settings.collaborators().encryption().problem();
		if (unencrypted != null) {
			problems.add(unencrypted);
		}
		return problems;
	}

	/**
	 * Return the failures, and the problems that hinder finding new nodes.
	 */
	public List<String> problems(long now) {
		List<String> problems = failures(now);
		this.interfaces.forEach((used, state) -> {
			String failure = state.sendFailure;
			if (failure != null) {
				problems.add("Announcements cannot be sent on '%s': %s.".formatted(used.name(), failure));
			}
			else if (missesLoopback(state, now)) {
				problems.add(describeMissingLoopback(used, state));
			}
		});
		if (this.receiveFailure != null) {
			problems.add("Announcements cannot be received: %s.".formatted(this.receiveFailure));
		}
		String unregistered = this.registration.problem(now);
		if (unregistered != null) {
			problems.add(unregistered + ".");
		}
		Long fullAt = this.fullAt;
		if (fullAt != null && now - fullAt <= this.tolerance) {
			problems.add(
					"The table of %d nodes is full, so new nodes are refused. Raise macula.gossip.max-nodes, or set macula.gossip.secret if unknown hosts fill it."
						.formatted(this.settings.membership().maxNodes()));
		}
		return problems;
	}

	/**
	 * Describe the interfaces whose announcements do not loop back, each only once. A
	 * pause of this process does not count, because it sends nothing then.
	 */
	public List<String> takeUnreportedLoopbackProblems(long now) {
		List<String> problems = new ArrayList<>();
		this.interfaces.forEach((used, state) -> {
			if (state.sendFailure == null && state.sentSinceReceived.get() > TOLERATED_INTERVALS
					&& missesLoopback(state, now) && state.loopbackReported.compareAndSet(false, true)) {
				problems.add(describeMissingLoopback(used, state));
			}
		});
		return problems;
	}

	private boolean missesLoopback(InterfaceState state, long now) {
		return this.expectsLoopback && now - state.lastActivityAt() > this.tolerance;
	}

	private String describeMissingLoopback(InterfaceBinding used, InterfaceState state) {
		List<String> causes = new ArrayList<>(List.of("this machine's firewall drops them",
				"the interface has no multicast: set macula.gossip.interfaces or macula.gossip.peers"));
		if (state.ownReceivedAt != null) {
			causes.add(0, "this process was paused, as in a debugger");
		}
		return "This node's own announcements on '%s' do not loop back from %s, UDP port %d. Likely causes: %s."
			.formatted(used.name(), this.settings.group().getAddress().getHostAddress(),
					this.settings.group().getPort(), LikelyCauses.number(causes));
	}

	/**
	 * The send and loopback state of one interface.
	 */
	private static final class InterfaceState {

		private final long since;

		private final AtomicInteger sentSinceReceived = new AtomicInteger();

		private final AtomicBoolean loopbackReported = new AtomicBoolean();

		private volatile @Nullable Long ownReceivedAt;

		private volatile @Nullable String sendFailure;

		InterfaceState(long since) {
			this.since = since;
		}

		long lastActivityAt() {
			Long receivedAt = this.ownReceivedAt;
			return (receivedAt != null) ? receivedAt : this.since;
		}

	}

}
