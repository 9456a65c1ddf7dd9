package io.macula.gossip.service.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.SocketErrors;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.Diagnosis;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.peers.Peers;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's announcements, and finally its leave message, to the multicast group
 * on each interface and to each peer. Thread-safe.
 */
final class Announcer {

	private static final Duration MIN_SILENCE = Duration.ofSeconds(5);

	private static final int SILENT_INTERVALS = 3;

	private final AnnouncementChannel channel;

	private final Peers peers;

	private final AnnouncementFormat format;

	private final NodeName self;

	private final Transport transport;

	private final Predicate<InetSocketAddress> isSelf;

	private final int groupPort;

	private final IntSupplier linkPort;

	private final Diagnosis diagnosis;

	private final Reporting reporting;

	private final Runnable pollNetwork;

	private final Object monitor = new Object();

	private final long silenceNanos;

	private long renewedAt;

	private boolean left;

	/**
	 * Create an announcer.
	 * @param settings the settings
	 * @param channel the channel to send on
	 * @param self name of this node
	 * @param linkPort supplies the TCP port that accepts links, or 0
	 * @param peers the unicast targets
	 * @param diagnosis records the outcome of each send
	 * @param reporting the counters and logs
	 * @param pollNetwork called when the network appears to have changed
	 */
	Announcer(GossipSettings settings, AnnouncementChannel channel, NodeName self, IntSupplier linkPort, Peers peers,
			Diagnosis diagnosis, Reporting reporting, Runnable pollNetwork) {
		this.channel = channel;
		this.peers = peers;
		this.format = settings.collaborators().format();
		this.self = self;
		this.transport = settings.transport();
		this.groupPort = settings.group().getPort();
		this.isSelf = (peer) -> settings.advertised().isSelf(peer, this.groupPort);
		this.linkPort = linkPort;
		this.diagnosis = diagnosis;
		this.reporting = reporting;
		this.pollNetwork = pollNetwork;
		this.silenceNanos = Math.max(MIN_SILENCE.toNanos(), SILENT_INTERVALS * settings.interval().toNanos());
		this.renewedAt = this.transport.nanoTime();
	}

	/**
	 * Announce this node, unless it has left.
	 */
	void announce() {
		this.peers.refresh();
		renewSourcePort();
		int port = this.linkPort.getAsInt();
		send(this.format.forEachDestination(this.self, port), false);
	}

	private void renewSourcePort() {
		long now = this.transport.nanoTime();
		synchronized (this.monitor) {
			if (this.left || now - this.renewedAt < this.silenceNanos) {
				return;
			}
			this.renewedAt = now;
		}
		Set<InetSocketAddress> configured = this.peers.configured();
		try {
			this.channel.renewSourcePort(configured, this.peers.silent().check(configured));
		}
		catch (IOException ex) {
			// The old port stays until the next check
		}
	}

	/**
	 * Send the leave message. No announcement follows, because it would make other nodes
	 * consider this node alive again.
	 * @param epochMillis the current time, in milliseconds since 1970-01-01T00:00Z
	 */
	void leave(long epochMillis) {
		stop();
		byte[] leaveMessage = this.format.leave(this.self, epochMillis);
		if (leaveMessage != null) {
			send(() -> leaveMessage, true);
		}
	}

	/**
	 * Stop announcing. Linked nodes need no leave datagram, because they see the link
	 * close.
	 */
	void stop() {
		synchronized (this.monitor) {
			this.left = true;
		}
	}

	private void send(Supplier<byte[]> datagram, boolean leaveMessage) {
		for (AnnouncementChannel.Sender sender : this.channel.interfaces()) {
			String failure = send(() -> sender.send(datagram.get()), this.groupPort, leaveMessage,
					(problem) -> this.diagnosis.sent(sender.binding(), problem));
			if (failure != null) {
				this.pollNetwork.run();
			}
			warn(failure, "Announcing on '" + sender.binding().name() + "'");
		}
		Collection<InetSocketAddress> targets = leaveMessage ? this.peers.leaveTargets(this.transport.nanoTime())
				: this.peers.targets(this.transport.nanoTime());
		targets.removeIf(this.isSelf);
		Map<InetSocketAddress, String> failures = new LinkedHashMap<>();
		for (InetSocketAddress target : targets) {
			String failure = send(() -> this.channel.send(target, datagram.get()), target.getPort(), leaveMessage,
					(problem) -> this.peers.sent(target, problem));
			if (failure != null) {
				failures.put(target, failure);
			}
		}
		failures.forEach((target, failure) -> {
			if (!this.peers.tolerate(target, failure)) {
				warn(failure, "Announcing to " + target.getAddress().getHostAddress());
			}
		});
	}

	/**
	 * Send one datagram, and return a description of the failure, if any.
	 */
	private @Nullable String send(Transmission transmission, int port, boolean leaveMessage,
			Consumer<@Nullable String> outcome) {
		synchronized (this.monitor) {
			if (this.left && !leaveMessage) {
				return null;
			}
			String failure = null;
			try {
				transmission.run();
			}
			catch (ClosedChannelException ex) {
				// The interface has been removed in the meantime
				return null;
			}
			catch (IOException ex) {
				failure = SocketErrors.describeSend(ex, port);
			}
			this.reporting.counters().count((failure != null) ? AnnouncementResult.FAILED : AnnouncementResult.SENT);
			outcome.accept(failure);
			return failure;
		}
	}

	private void warn(@Nullable String failure, String what) {
		if (failure != null) {
			this.reporting.warnings().defer(RateLimitedLog.Kind.SEND, () -> what + " failed: " + failure);
		}
	}

	private interface Transmission {

		void run() throws IOException;

	}

}
