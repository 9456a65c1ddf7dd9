package io.macula.gossip.service.diagnostics;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Whether EPMD knows this node, so that BEAM nodes can connect to it. When the process
 * that serves EPMD on this host stops, another takes over within milliseconds: that is
 * not worth a word. Thread-safe.
 */
public final class Registration {

	private static final long PATIENCE_NANOS = Duration.ofSeconds(2).toNanos();

	private static final double ANNOUNCED_INTERVALS = 1.2;

	private static final int TOLERATED_INTERVALS = 3;

	private final Duration interval;

	private @Nullable String failure;

	private long missingSince;

	private boolean told;

	private boolean nameRefused;

	private long takenUntil;

	/**
	 * Create what is known before the first attempt.
	 * @param interval time between two announcements
	 */
	Registration(Duration interval) {
		this.interval = interval;
	}

	/**
	 * It is not registered.
	 * @param reason why, in words
	 * @param nameRefused whether EPMD does not take the name
	 * @param now the time now
	 */
	public synchronized void missing(String reason, boolean nameRefused, long now) {
		if (nameRefused && !this.nameRefused) {
			this.nameRefused = true;
			this.takenUntil = now + (long) (ANNOUNCED_INTERVALS * this.interval.toNanos());
		}
		if (this.failure == null) {
			this.missingSince = now;
		}
		this.failure = reason;
	}

	/**
	 * It is registered.
	 * @return whether somebody was told that it was not
	 */
	public synchronized boolean there() {
		boolean wasTold = this.told;
		this.failure = null;
		this.told = false;
		this.nameRefused = false;
		return wasTold;
	}

	/**
	 * Somebody else on this host announced this node's name.
	 */
	synchronized void namesakeHeard(long now) {
		this.takenUntil = now + TOLERATED_INTERVALS * this.interval.toNanos();
	}

	/**
	 * Say whether another node of this host has the name, and so the links: EPMD refuses
	 * it, and the other is heard, or has not had the time to be. EPMD alone does not
	 * tell, since it knows names without their hosts, and keeps that of a process that
	 * hangs; announcements do not either, since anybody can send them.
	 */
	public synchronized boolean isNameTaken(long now) {
		return this.nameRefused && now - this.takenUntil < 0;
	}

	/**
	 * Return what is wrong, or {@code null} if nothing is or has not been for long.
	 */
	synchronized @Nullable String problem(long now) {
		if (this.failure == null || now - this.missingSince < PATIENCE_NANOS) {
			return null;
		}
		return (isNameTaken(now) ? "Another node on this host has the same name, so this one cannot link: "
				: "This node is not registered with EPMD, so BEAM nodes cannot connect to it: ") + this.failure;
	}

	/**
	 * Return what is wrong, once.
	 */
	public synchronized @Nullable String untold(long now) {
		String problem = this.told ? null : problem(now);
		this.told = this.told || problem != null;
		return problem;
	}

}
