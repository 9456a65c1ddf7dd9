package io.macula.gossip.broadcast.receive;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.macula.gossip.broadcast.channel.ChannelTimer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the report of the items that a starting instance has missed until it has found
 * the other nodes, so that one reload covers them all. Thread-safe.
 */
final class StartReport {

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private final BooleanSupplier findingNodes;

	private final ChannelTimer timer;

	private @Nullable Runnable report;

	StartReport(BooleanSupplier findingNodes, ChannelTimer timer) {
		this.findingNodes = findingNodes;
		this.timer = timer;
	}

	void hold(Runnable report) {
		synchronized (this) {
			this.report = report;
		}
		this.timer.scheduleRetry(this::check, 0);
	}

	private void check() {
		if (this.findingNodes.getAsBoolean()) {
			this.timer.scheduleRetry(this::check, POLL_NANOS);
		}
		else {
			release();
		}
	}

	void release() {
		Runnable report;
		synchronized (this) {
			report = this.report;
			this.report = null;
		}
		if (report != null) {
			report.run();
		}
	}

}
