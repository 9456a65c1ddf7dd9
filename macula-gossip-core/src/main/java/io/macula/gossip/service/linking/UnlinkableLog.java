package io.macula.gossip.service.linking;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.LogThrottle;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;

/**
 * Logs each unlinkable node once. Each level and stage of failure has its own rate limit,
 * so that many nodes with one cause do not hide another. The nodes beyond the limit share
 * a line. Thread-safe.
 */
final class UnlinkableLog {

	private static final int BURST = 3;

	private static final Duration INTERVAL = Duration.ofMinutes(1);

	private static final int MAX_NAMES = 5;

	private static final int MAX_LENGTH = 2000;

	private final String cluster;

	private final Log logger;

	private final Map<Group, LogThrottle> throttles = new HashMap<>();

	private final Set<NodeName> logged = new HashSet<>();

	UnlinkableLog(String cluster, Log logger) {
		this.cluster = cluster;
		this.logger = logger;
	}

	/**
	 * Log the entries that are new, as far as the rate limits allow.
	 * @param entries all nodes that are unlinkable now
	 */
	synchronized void write(List<Entry> entries, long now) {
		this.logged.retainAll(entries.stream().map(Entry::node).collect(Collectors.toSet()));
		entries.stream()
			.filter((entry) -> !this.logged.contains(entry.node()))
			.collect(Collectors.groupingBy((entry) -> new Group(entry.warning(), entry.stage())))
			.forEach((group, waiting) -> write(group, waiting, now));
	}

	private void write(Group group, List<Entry> waiting, long now) {
		LogThrottle throttle = this.throttles.computeIfAbsent(group, (key) -> new LogThrottle(BURST, INTERVAL, now));
		for (int i = 0; i < waiting.size() && throttle.allows(now); i++) {
			throttle.acquire(now);
			List<Entry> covered = waiting.subList(i, throttle.allows(now) ? i + 1 : waiting.size());
			covered.forEach((entry) -> this.logged.add(entry.node()));
			if (group.warning()) {
				this.logger.warn(line(covered));
			}
			else {
				this.logger.info(line(covered));
			}
		}
	}

	private String line(List<Entry> entries) {
		String line = "Cluster '%s': %s".formatted(this.cluster, LogText.sanitize(entries.get(0).text(), MAX_LENGTH));
		if (entries.size() == 1) {
			return line;
		}
		List<String> others = entries.stream().skip(1).limit(MAX_NAMES).map((entry) -> entry.node().value()).toList();
		int unnamed = entries.size() - 1 - others.size();
		return "%s Also not linked: %s%s.".formatted(line, String.join(", ", others),
				(unnamed > 0) ? " and " + unnamed + " more" : "");
	}

	/**
	 * An unlinkable node.
	 *
	 * @param node its name
	 * @param warning whether it is known to belong to this cluster
	 * @param stage how the last attempt ended
	 * @param text the sentence about it
	 */
	record Entry(NodeName node, boolean warning, Enum<?> stage, String text) {
	}

	private record Group(boolean warning, Enum<?> stage) {
	}

}
