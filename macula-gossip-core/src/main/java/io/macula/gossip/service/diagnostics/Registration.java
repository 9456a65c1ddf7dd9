package io.macula.gossip.service.diagnostics;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Tracks whether this node is registered with EPMD, which BEAM nodes need to connect to
 * it. Short gaps are not reported: when the process that serves EPMD on this host stops,
 * another takes over within milliseconds. Thread-safe.
 */
public final class Registration {

	private static final long GRACE_PERIOD_NANOS = Duration.ofSeconds(2).toNanos();

	private static final double ANNOUNCED_INTERVALS = 1.2;

	private static final int TOLERATED_INTERVALS = 3;

	/**
	 * The embedded EPMD starts wherever the port is free, so a lasting failure means that
	 * the port is taken.
	 */
	private static final String PORT_TAKEN = "Likely cause: a container, such as RabbitMQ's, or another program has that port. Free it, or set macula.gossip.distribution.epmd-port to another one";

	private final Duration interval;

	private final boolean embedded;

	private final boolean optional;

	private @Nullable String failure;

	private long unregisteredSince;

	private boolean reported;

	private boolean limitationReported;

	private boolean nameRefused;

	private long takenUntil;

	/**
	 * Create the state before the first registration attempt.
	 * @param interval the time between announcements
	 * @param embedded whether this node serves EPMD if the port is free
	 * @param optional whether this node is healthy without a registration
	 */
	Registration(Duration interval, boolean embedded, boolean optional) {
		this.interval = interval;
		this.embedded = embedded;
		this.optional = optional;
	}

	/**
	 * Record that this node is not registered.
	 * @param reason a description of the cause
	 * @param nameRefused whether EPMD rejected the name
	 * @param now the current monotonic time in nanoseconds
	 */
	public synchronized void unregistered(String reason, boolean nameRefused, long now) {
		if (nameRefused && !this.nameRefused) {
			this.nameRefused = true;
			this.takenUntil = now + (long) (ANNOUNCED_INTERVALS * this.interval.toNanos());
		}
		if (this.failure == null) {
			this.unregisteredSince = now;
		}
		this.failure = reason;
	}

	/**
	 * Record that this node is registered.
	 * @return whether a problem or limitation had been reported
	 */
	public synchronized boolean registered() {
		boolean wasReported = this.reported || this.limitationReported;
		clearProblem();
		return wasReported;
	}

	/**
	 * Forget any problem, because this node is registered or does not need to be.
	 */
	public synchronized void clearProblem() {
		this.failure = null;
		this.reported = false;
		this.limitationReported = false;
		this.nameRefused = false;
	}

	/**
	 * Record that another process on this host announced this node's name.
	 */
	synchronized void duplicateNameReceived(long now) {
		this.takenUntil = now + TOLERATED_INTERVALS * this.interval.toNanos();
	}

	/**
	 * Return whether another node on this host has this node's name, and therefore its
	 * links. That is so if EPMD rejects the name, and the other node either announces it
	 * or has not yet had time to. EPMD alone is not conclusive, because it stores names
	 * without their hosts and keeps the name of a hung process. Announcements alone are
	 * not either, because anyone can send them.
	 */
	public synchronized boolean isNameTaken(long now) {
		return this.nameRefused && now - this.takenUntil < 0;
	}

	/**
	 * Return the problem, or {@code null} if there is none or it began only recently.
	 */
	synchronized @Nullable String problem(long now) {
		return isHarmless() ? null : describe(now);
	}

	/**
	 * Return a failure that does not affect health, or {@code null} if there is none or
	 * it began only recently.
	 */
	public synchronized @Nullable String limitation(long now) {
		String description = isHarmless() ? describe(now) : null;
		return (description != null) ? description + ". JVM nodes link without EPMD." : null;
	}

	private boolean isHarmless() {
		return this.optional && !this.nameRefused;
	}

	private @Nullable String describe(long now) {
		if (this.failure == null || now - this.unregisteredSince < GRACE_PERIOD_NANOS) {
			return null;
		}
		if (isNameTaken(now)) {
			return "Another node on this host has the same name, so this one cannot link: " + this.failure;
		}
		return "This node is not registered with EPMD, so BEAM nodes cannot connect to it: " + this.failure
				+ ((this.embedded && !this.nameRefused) ? ". " + PORT_TAKEN : "");
	}

	/**
	 * Return the problem and mark it as reported, or {@code null} if there is nothing new
	 * to report.
	 */
	public synchronized @Nullable String takeUnreportedProblem(long now) {
		String problem = this.reported ? null : problem(now);
		this.reported = this.reported || problem != null;
		return problem;
	}

	/**
	 * Return the limitation and mark it as reported, or {@code null} if there is nothing
	 * new to report.
	 */
	public synchronized @Nullable String takeUnreportedLimitation(long now) {
		String limitation = this.limitationReported ? null : limitation(now);
		this.limitationReported = this.limitationReported || limitation != null;
		return limitation;
	}

}
