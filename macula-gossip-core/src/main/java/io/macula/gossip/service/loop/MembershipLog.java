package io.macula.gossip.service.loop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.membership.Member;
import org.jspecify.annotations.Nullable;

/**
 * Batches membership changes into log lines, at most one per second. Not thread-safe.
 */
final class MembershipLog {

	private static final long GAP_NANOS = Duration.ofSeconds(1).toNanos();

	private static final int MAX_CHANGES = 10;

	private static final Pattern POD_NAME = Pattern.compile("[\\w.-]{1,253}");

	private final String cluster;

	private final List<String> changes = new ArrayList<>();

	private int omitted;

	private long nextLineAt;

	MembershipLog(String cluster, long now) {
		this.cluster = cluster;
		this.nextLineAt = now;
	}

	/**
	 * Name a member for an operator.
	 */
	static String describe(Member member) {
		String pod = member.published().metadata().getOrDefault(ServiceMetadata.POD, "");
		return member.name() + (POD_NAME.matcher(pod).matches() ? " (pod " + pod + ")" : "");
	}

	void add(String change) {
		if (this.changes.size() < MAX_CHANGES) {
			this.changes.add(change);
		}
		else {
			this.omitted++;
		}
	}

	/**
	 * Return whether there are changes that have not been logged yet.
	 */
	boolean hasPendingChanges() {
		return !this.changes.isEmpty();
	}

	/**
	 * Return when the next line may be logged.
	 */
	long nextLineAt() {
		return this.nextLineAt;
	}

	/**
	 * Return a line with the changes so far, or {@code null} if there are none or the
	 * last line was less than a second ago.
	 */
	@Nullable String takeLine(long now) {
		if (this.changes.isEmpty() || now - this.nextLineAt < 0) {
			return null;
		}
		this.nextLineAt = now + GAP_NANOS;
		return takeLastLine();
	}

	/**
	 * Return a line with the changes so far, ignoring the rate limit, or {@code null} if
	 * there are none.
	 */
	@Nullable String takeLastLine() {
		if (this.changes.isEmpty()) {
			return null;
		}
		String more = (this.omitted > 0) ? ", and " + this.omitted + " more changes" : "";
		String line = "Cluster '" + this.cluster + "': " + String.join(", ", this.changes) + more;
		this.changes.clear();
		this.omitted = 0;
		return line;
	}

}
