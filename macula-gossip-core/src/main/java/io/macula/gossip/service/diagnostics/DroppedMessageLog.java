package io.macula.gossip.service.diagnostics;

import io.macula.gossip.NodeName;

/**
 * Logs when a mailbox starts to drop messages, and how many it dropped once it stops. Not
 * thread-safe.
 */
public final class DroppedMessageLog {

	private final RateLimitedLog warnings;

	private long unreported;

	public DroppedMessageLog(RateLimitedLog warnings) {
		this.warnings = warnings;
	}

	public void began(String process, int queued, NodeName from) {
		this.warnings.warn(RateLimitedLog.Kind.MESSAGES,
				() -> "Dropping messages to '%s' from %s and possibly other nodes: %d are queued for the handler. Move slow work to another thread."
					.formatted(process, from, queued));
	}

	public void ended(String process, long count) {
		this.unreported += count;
		long total = this.unreported;
		if (this.warnings.warn(RateLimitedLog.Kind.MESSAGES_DROPPED,
				() -> "%d messages were dropped, most recently to '%s'".formatted(total, process))) {
			this.unreported = 0;
		}
	}

}
