package io.macula.gossip.service.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that announce themselves to this one by unicast, and so may not receive its
 * multicast. Thread-safe.
 */
final class UnicastSenders {

	/**
	 * How long a node counts as reached through its host's port, before both nodes
	 * confirm that again.
	 */
	private static final long CONFIRMED_NANOS = Duration.ofMinutes(1).toNanos();

	private final int max;

	private final long keepNanos;

	/**
	 * Not keyed by port, because a node announces from one port and answers from another.
	 */
	private final Map<Key, Sender> senders = new LinkedHashMap<>();

	UnicastSenders(int max, Duration keep) {
		this.max = max;
		this.keepNanos = keep.toNanos();
	}

	synchronized void announced(NodeName node, InetSocketAddress source, long now) {
		Sender sender = touch(node, source, now);
		if (sender.source != null && !sender.source.equals(source)) {
			// A new process with the same name
			sender.reachableUntil = now;
			sender.acknowledgedUntil = now;
		}
		sender.source = source;
		sender.answerDue = true;
	}

	synchronized void answered(NodeName node, InetSocketAddress source, long now) {
		touch(node, source, now).reachableUntil = now + CONFIRMED_NANOS;
	}

	/**
	 * Add the answers that are due. An announcement gets at most one, so a forged source
	 * amplifies nothing. It gets none if its host is among the targets, both nodes have
	 * answered each other, and no other node on that host may have taken over the port.
	 */
	synchronized void addAnswers(Set<InetSocketAddress> targets) {
		Set<InetAddress> hosts = targets.stream().map(InetSocketAddress::getAddress).collect(Collectors.toSet());
		hosts.removeAll(sharedHosts());
		this.senders.forEach((key, sender) -> {
			if (sender.answerDue && sender.source != null && !(sender.isConfirmed() && hosts.contains(key.host()))) {
				targets.add(sender.source);
				sender.acknowledgedUntil = sender.at + CONFIRMED_NANOS;
			}
			sender.answerDue = false;
		});
	}

	/**
	 * Add all nodes that have announced themselves recently.
	 */
	synchronized void addRecent(Set<InetSocketAddress> targets, long now) {
		for (Sender sender : this.senders.values()) {
			if (sender.source != null && now - sender.at <= this.keepNanos) {
				targets.add(sender.source);
			}
		}
	}

	private Set<InetAddress> sharedHosts() {
		Map<InetAddress, Sender> latest = new HashMap<>();
		Set<InetAddress> shared = new HashSet<>();
		this.senders.forEach((key, sender) -> {
			Sender before = latest.put(key.host(), sender);
			if (before != null && sender.at - before.at <= this.keepNanos) {
				shared.add(key.host());
			}
		});
		return shared;
	}

	private Sender touch(NodeName node, InetSocketAddress source, long now) {
		Key key = new Key(node, source.getAddress());
		Sender known = this.senders.remove(key);
		Sender sender = (known != null) ? known : new Sender(now);
		sender.at = now;
		this.senders.put(key, sender);
		if (this.senders.size() > this.max) {
			this.senders.remove(this.senders.keySet().iterator().next());
		}
		return sender;
	}

	private record Key(NodeName node, InetAddress host) {
	}

	private static final class Sender {

		private long at;

		/**
		 * Where its announcements come from; {@code null} if it has only answered.
		 */
		private @Nullable InetSocketAddress source;

		private boolean answerDue;

		/**
		 * Until when the node is known to receive what is sent to its host.
		 */
		private long reachableUntil;

		/**
		 * When this node's last answer to the sender expires, in nanoseconds. Until then,
		 * the sender knows that its announcements to this host reach this node.
		 */
		private long acknowledgedUntil;

		Sender(long now) {
			this.reachableUntil = now;
			this.acknowledgedUntil = now;
		}

		boolean isConfirmed() {
			return this.reachableUntil - this.at > 0 && this.acknowledgedUntil - this.at > 0;
		}

	}

}
