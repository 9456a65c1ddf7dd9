package io.macula.gossip.service.runtime;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.membership.Member;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import io.macula.gossip.service.diagnostics.Departures;
import io.macula.gossip.service.diagnostics.Diagnosis;
import io.macula.gossip.service.diagnostics.MulticastOutage;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Refusals;
import io.macula.gossip.service.diagnostics.Reporting;
import io.macula.gossip.service.diagnostics.WallClock;

/**
 * What the parts of one session share.
 *
 * @param settings the settings
 * @param reporting receives events, counts and logs
 * @param wallClock converts monotonic times
 * @param trusted the trusted nodes
 * @param departures why nodes went down
 * @param downEvents what the events of those departures stand for
 * @param refusals the refused announcements
 * @param diagnosis the problems of this node
 * @param outage notices that multicast has stopped
 */
record SessionState(GossipSettings settings, Reporting reporting, WallClock wallClock, TrustedNodes trusted,
		Departures departures, DownEvents downEvents, Refusals refusals, Diagnosis diagnosis, MulticastOutage outage) {

	static SessionState create(GossipSettings settings, NodeName self, Reporting reporting, LocalState local,
			long now) {
		WallClock wallClock = new WallClock(settings.collaborators().clock(), settings.transport()::nanoTime);
		Refusals refusals = new Refusals(settings.cluster(), reporting.warnings(), wallClock);
		TrustedNodes trusted = new TrustedNodes(settings, self, local, reporting.logger());
		return new SessionState(settings, reporting, wallClock, trusted, new Departures(wallClock), new DownEvents(),
				refusals, new Diagnosis(settings, refusals, now), new MulticastOutage(settings, trusted::isLocal));
	}

	void warnIfLoopIsBlocked(long now) {
		String problem = this.diagnosis.takeUnreportedBlock(now);
		if (problem != null) {
			this.reporting.warnings().warn(RateLimitedLog.Kind.SCHEDULER, () -> problem);
		}
	}

	GossipNode toNode(Member member) {
		return this.wallClock.toNode(member, member.downCause());
	}

}
