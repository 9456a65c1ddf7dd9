package io.macula.gossip.service.runtime;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.announcement.AnnouncementDecoder;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.membership.AnnouncementOutcome;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.Membership;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.multicast.GroupChannel;
import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.multicast.Origin;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.Diagnosis;
import io.macula.gossip.service.diagnostics.MulticastOutage;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.RefusalCause;
import io.macula.gossip.service.diagnostics.Refusals;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.linking.ChallengeResponder;
import io.macula.gossip.service.loop.GossipLoop;
import io.macula.gossip.service.peers.Peers;
import org.jspecify.annotations.Nullable;

/**
 * Decodes received datagrams and passes them to the gossip loop, or records why they were
 * rejected. Owned by the receiving thread.
 */
final class AnnouncementReceiver implements GroupChannel.Handler {

	private static final int REPORTS_PER_INTERVAL = 4;

	private final GossipSettings settings;

	private final AnnouncementDecoder decoder;

	private final NodeName self;

	private final AnnouncementChannel channel;

	private final GossipLoop loop;

	private final Peers peers;

	private final @Nullable ChallengeResponder challengeResponder;

	private final Diagnosis diagnosis;

	private final MulticastOutage outage;

	private final Reporting reporting;

	private final long reportNanos;

	private long reportedAt;

	private boolean overloaded;

	AnnouncementReceiver(GossipSettings settings, NodeName self, AnnouncementChannel channel, GossipLoop loop,
			Peers peers, @Nullable ChallengeResponder challengeResponder, Diagnosis diagnosis, MulticastOutage outage,
			Reporting reporting) {
		this.challengeResponder = challengeResponder;
		this.settings = settings;
		this.decoder = settings.collaborators().format().newDecoder();
		this.self = self;
		this.channel = channel;
		this.loop = loop;
		this.peers = peers;
		this.diagnosis = diagnosis;
		this.outage = outage;
		this.reporting = reporting;
		this.reportNanos = settings.interval().toNanos() / REPORTS_PER_INTERVAL;
		this.reportedAt = this.settings.transport().nanoTime() - this.reportNanos;
	}

	@Override
	public void received(ByteBuffer datagram, InetSocketAddress source, Arrival arrival, Origin origin) {
		if (arrival == Arrival.GROUP && !origin.own()) {
			this.outage.multicastReceived(source.getAddress());
		}
		Decoded decoded = this.decoder.decode(datagram.array(), datagram.position());
		if (decoded == Decoded.Refusal.REPEATED) {
			// A datagram can also arrive on two interfaces
			return;
		}
		AnnouncementResult result = (decoded instanceof Decoded.Refusal refusal) ? refused(refusal, datagram, source)
				: handle(decoded, source, arrival, origin);
		this.diagnosis.received(result, RefusalCause.of(result, datagram, arrival, this.settings, this.peers.isInPod()),
				source, origin);
		this.reporting.counters().count(result);
	}

	@Override
	public long readDelayNanos() {
		return this.settings.membership().readDelayNanos(this.loop.view().size());
	}

	@Override
	public void overloaded() {
		this.overloaded = true;
	}

	/**
	 * Called after each receive round, when the pending datagrams have been read or there
	 * were none. Rounds are frequent, so the loop is notified only a few times per
	 * interval.
	 */
	void roundEnded() {
		if (this.challengeResponder != null) {
			this.challengeResponder.roundEnded();
		}
		long now = this.settings.transport().nanoTime();
		if (now - this.reportedAt >= this.reportNanos) {
			this.reportedAt = now;
			this.loop.input(this.overloaded ? Membership::overloaded : Membership::receiverPolled);
			this.overloaded = false;
		}
	}

	/**
	 * Report a failure to receive or handle datagrams.
	 */
	void receiveFailed(Throwable failure) {
		this.diagnosis.receiveFailed(failure.toString());
		this.reporting.warnings()
			.defer(RateLimitedLog.Kind.RECEIVE, () -> "Receiving announcements failed: " + failure);
	}

	private AnnouncementResult handle(Decoded decoded, InetSocketAddress source, Arrival arrival, Origin origin) {
		if (decoded instanceof Decoded.Announcement announcement) {
			return isOwn(announcement.node(), origin) ? own(origin) : handleAnnouncement(announcement, source, arrival);
		}
		if (decoded instanceof Decoded.Leave leave) {
			return isOwn(leave.node(), origin) ? own(origin) : leave(leave, source);
		}
		return AnnouncementResult.FOREIGN;
	}

	private AnnouncementResult refused(Decoded.Refusal refusal, ByteBuffer datagram, InetSocketAddress source) {
		AnnouncementResult responseResult = (this.challengeResponder != null) ? this.challengeResponder
			.received(datagram.array(), datagram.position(), source, this::responseVerified) : null;
		return (responseResult != null) ? responseResult : Refusals.result(refusal);
	}

	/**
	 * Count a challenge response as an announcement, but only for a suspected node,
	 * because only then was the challenge a liveness probe. The response may come from a
	 * different port.
	 */
	private void responseVerified(NodeName node, InetSocketAddress source) {
		this.loop.input((membership, now) -> {
			Member member = membership.view().member(node);
			if (member != null && member.state() == NodeState.SUSPECTED) {
				membership.announcementReceived(node, new InetSocketAddress(source.getAddress(), member.port()), 0,
						now);
			}
		});
	}

	/**
	 * A datagram that this node sent counts as its own under any name, because it may
	 * carry a previous name.
	 */
	private boolean isOwn(NodeName node, Origin origin) {
		return origin.own() || node.equals(this.self);
	}

	private static AnnouncementResult own(Origin origin) {
		return origin.own() ? AnnouncementResult.OWN : AnnouncementResult.CONFLICT;
	}

	private AnnouncementResult handleAnnouncement(Decoded.Announcement announcement, InetSocketAddress source,
			Arrival arrival) {
		AnnouncementOutcome outcome = this.loop.announcementReceived(announcement, source);
		if (outcome == AnnouncementOutcome.FULL) {
			this.diagnosis.tableFull(this.settings.transport().nanoTime());
		}
		if (outcome == AnnouncementOutcome.FULL || outcome == AnnouncementOutcome.CROWDED) {
			return AnnouncementResult.FULL;
		}
		this.peers.heardFrom(source.getAddress());
		this.peers.silent().announced(announcement.node(), source.getAddress());
		this.outage.announced(announcement.node(), source.getAddress(), arrival == Arrival.GROUP,
				this.settings.transport().nanoTime());
		if (arrival == Arrival.UNICAST && outcome != AnnouncementOutcome.LEFT) {
			this.channel.keepReplyPath(source);
			this.peers.unicastReceived(announcement.node(), source, this.settings.transport().nanoTime());
		}
		else if (arrival == Arrival.ANSWER && outcome != AnnouncementOutcome.LEFT) {
			this.peers.answered(announcement.node(), source, this.settings.transport().nanoTime());
		}
		else if (arrival == Arrival.GROUP) {
			this.peers.learned().multicastReceived(announcement.node(), this.settings.transport().nanoTime());
		}
		return AnnouncementResult.ACCEPTED;
	}

	private AnnouncementResult leave(Decoded.Leave leave, InetSocketAddress source) {
		long wallMillis = this.settings.collaborators().clock().millis();
		AtomicReference<AnnouncementOutcome> outcome = new AtomicReference<>(AnnouncementOutcome.KNOWN);
		this.loop.input((membership, now) -> outcome
			.set(membership.leaveReceived(leave.node(), source.getAddress(), leave.epochMillis(), wallMillis, now)));
		return (outcome.get() != AnnouncementOutcome.STALE) ? AnnouncementResult.ACCEPTED : AnnouncementResult.STALE;
	}

}
