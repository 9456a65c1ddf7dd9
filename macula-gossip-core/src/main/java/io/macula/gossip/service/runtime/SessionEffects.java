package io.macula.gossip.service.runtime;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeDiscoveredEvent;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.membership.Member;
import io.macula.gossip.service.diagnostics.Explanation;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.Registration;
import io.macula.gossip.service.loop.GossipLoop;
import io.macula.gossip.support.Departure;

/**
 * Runs the effects of the gossip loop: it publishes events, and drives the links and the
 * announcer. Thread-safe.
 */
final class SessionEffects implements GossipLoop.Owner {

	private final GossipSession session;

	private final SessionState state;

	private final DistributionListener inputs;

	private final AtomicLong reviewedAt;

	SessionEffects(GossipSession session, SessionState state, DistributionListener inputs, long now) {
		this.session = session;
		this.state = state;
		this.inputs = inputs;
		this.reviewedAt = new AtomicLong(now);
	}

	@Override
	public void ticked(long now) {
		this.state.warnIfLoopIsBlocked(now);
		this.state.diagnosis().ticked(now);
		// The join window must be checked on each tick
		this.session.queries().isJoining();
		long before = this.reviewedAt.get();
		if (now - before >= this.state.settings().interval().toNanos() / 2
				&& this.reviewedAt.compareAndSet(before, now)) {
			this.session.links().review(this.session.loop().view(), now);
			reviewMulticast(now - before);
		}
		this.state.diagnosis().takeUnreportedLoopbackProblems(now).forEach(this.state.reporting().logger()::warn);
		String notice = this.state.refusals().takeNotice();
		if (notice != null) {
			this.state.reporting().logger().info(notice);
		}
		logRegistration(this.state.diagnosis().registration(), now);
	}

	private void reviewMulticast(long elapsed) {
		String outage = this.state.outage().review(this.session.loop().view(), this.session.links()::isJvm, elapsed);
		if (outage != null) {
			this.state.reporting().logger().warn("Cluster '%s': %s".formatted(this.state.settings().cluster(), outage));
		}
	}

	private void logRegistration(Registration registration, long now) {
		String problem = registration.takeUnreportedProblem(now);
		if (problem != null) {
			this.state.reporting().warnings().warn(RateLimitedLog.Kind.REGISTRATION, () -> problem);
		}
		String limitation = registration.takeUnreportedLimitation(now);
		if (limitation != null) {
			this.state.reporting().logger().info(limitation);
		}
	}

	@Override
	public void announce() {
		this.session.announcer().announce();
	}

	@Override
	public void discovered(Member member) {
		this.state.departures().announced(member);
		this.state.reporting().publish((service) -> new NodeDiscoveredEvent(service, this.state.toNode(member)));
	}

	@Override
	public void up(Member member) {
		this.state.departures().up(member.name());
		this.state.downEvents().up(member.name(), this.session.links().incarnation(member.name()));
		this.session.queries().nodeUp();
		this.state.trusted().put(this.state.toNode(member));
		this.session.links().up(member, this.session.loop().view());
		this.session.links().acknowledge(member);
		this.state.reporting().publish((service) -> new NodeUpEvent(service, this.state.toNode(member)));
	}

	@Override
	public void down(Member member, NodeDownReason cause) {
		boolean graceful = cause == NodeDownReason.LEFT;
		// In the API, a closed link has one reason, whether or not the node has left
		NodeDownReason reason = (graceful && this.state.settings().membership().mode() == ConnectionMode.DISTRIBUTION)
				? NodeDownReason.LINK_CLOSED : cause;
		// First, so that a feature that misses the node can ask why
		this.state.departures()
			.down(member, this.state.toNode(member), reason, graceful, this.state.settings().transport().nanoTime());
		Departure.Trust trust = trust(this.state.trusted().remove(member.name()));
		this.state.outage().down(member.name());
		this.session.links().down(member.name(), cause);
		this.state.reporting().publish((service) -> {
			// Capturing a boolean would make the JVM generate four more classes here
			NodeDownEvent event = new NodeDownEvent(service, this.state.toNode(member), reason,
					cause == NodeDownReason.LEFT);
			this.state.downEvents().down(event, this.state.departures().causeOf(member.name(), null), trust);
			return event;
		});
	}

	private Departure.Trust trust(boolean trusted) {
		if (trusted) {
			return Departure.Trust.TRUSTED;
		}
		return this.state.settings().admitsUntrustedMachines() ? Departure.Trust.UNTRUSTED_MACHINE
				: Departure.Trust.UNTRUSTED;
	}

	@Override
	public void metadataChanged(Member member) {
		boolean changed = this.state.trusted().put(this.state.toNode(member));
		this.session.links().acknowledge(member);
		if (changed) {
			this.state.reporting().publish((service) -> new NodeMetadataEvent(service, this.state.toNode(member)));
		}
	}

	@Override
	public void slower(Member member, Duration every) {
		this.state.reporting()
			.warnings()
			.defer(RateLimitedLog.Kind.INTERVAL, () -> member.name() + " "
					+ Explanation.describeSlowerInterval(every, this.state.settings().interval()) + ".");
	}

	@Override
	public void connect(Member member, int linkPort) {
		this.state.departures().announced(member);
		this.state.reporting().connectTimes().begin(member.name());
		try {
			this.session.links().connect(member, linkPort, (reason, problem) -> {
				this.state.reporting().connectTimes().refused(member.name(), reason);
				this.session.loop().input((membership, now) -> membership.connectRefused(member.name(), problem, now));
			});
		}
		catch (RuntimeException | Error ex) {
			this.inputs.connectFailed(member.name(), ConnectFailure.of(ex.toString()));
		}
	}

	@Override
	public void probe(Member member, boolean byDatagram) {
		this.session.links().probe(member, byDatagram);
	}

	@Override
	public void close(Member member, String cause) {
		this.session.links().disconnect(member.name(), cause);
	}

}
