package io.macula.gossip.service.runtime;

import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.etf.Term;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.service.config.Metadata;
import io.macula.gossip.service.diagnostics.Departures;
import io.macula.gossip.service.diagnostics.DroppedMessageLog;
import io.macula.gossip.service.diagnostics.KeyMismatch;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.linking.FailedDial;

/**
 * Passes what the link layer reports to the gossip loop. Thread-safe.
 */
final class LinkInputs implements DistributionListener {

	private final GossipSession session;

	private final SessionState state;

	private final Environments environments;

	private final DroppedMessageLog dropping;

	/**
	 * Linked nodes that have sent their leave message.
	 */
	private final Set<NodeName> leaving = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean missingEpmdLogged = new AtomicBoolean();

	LinkInputs(GossipSession session, SessionState state) {
		this.session = session;
		this.state = state;
		this.environments = new Environments(state.settings(), state.reporting().logger());
		this.dropping = new DroppedMessageLog(state.reporting().warnings());
	}

	@Override
	public void linkUp(NodeLink link) {
		NodeName node = link.node();
		this.state.reporting().connectTimes().linked(node);
		String refusal = this.environments.check(link);
		if (refusal != null) {
			this.state.departures().up(node);
			this.session.loop().input((membership, now) -> membership.excluded(node, link.remote(), refusal, now));
			this.session.links().exclude(link, refusal);
			return;
		}
		this.state.trusted().linked(node, link.remote());
		this.state.departures()
			.linked(node, link.hidden() && !link.sendsMetadata() && !this.session.links().isExpected(node));
		this.session.links().linked(link);
		boolean local = this.state.trusted().mayBeProxied(link.remote());
		this.session.loop()
			.input((membership, now) -> membership.linkUp(node, link.remote(), link.sendsMetadata(), local, now));
		if (!link.sendsMetadata() && !this.state.settings().erlangNodes().isEmpty()) {
			this.session.loop().input((membership, now) -> membership.monitor(node));
		}
	}

	@Override
	public void metadataReceived(NodeName node, Term message) {
		if (Metadata.LEAVING.equals(message)) {
			this.leaving.add(node);
		}
		PublishedMetadata published = Metadata.read(node, message,
				(problem) -> this.state.reporting()
					.warnings()
					.warn(RateLimitedLog.Kind.METADATA, () -> "Cluster '%s': ignoring new metadata from %s. %s."
						.formatted(this.state.settings().cluster(), node, problem)));
		if (published != null) {
			this.session.loop().input((membership, now) -> membership.metadataReceived(node, published, now));
		}
	}

	@Override
	public void linkDown(NodeName node, String reason) {
		this.state.trusted().unlinked(node);
		this.environments.unlinked(node);
		this.session.links().unlinked(node);
		if (this.leaving.remove(node)) {
			this.session.loop().input((membership, now) -> membership.linkLeft(node, Departures.LEFT, now));
		}
		else {
			String cause = reason.equals(CONNECTION_ENDED) ? Departures.LOST : reason;
			this.session.loop().input((membership, now) -> membership.linkDown(node, cause, now));
		}
	}

	@Override
	public void connectFailed(NodeName node, ConnectFailure failure) {
		this.state.reporting().connectTimes().failed(node);
		MembershipView view = this.session.loop().view();
		KeyMismatch keys = this.state.diagnosis().keyMismatch();
		boolean wrongCookie = failure.kind() == ConnectFailure.Kind.WRONG_COOKIE;
		String cause = wrongCookie ? keys.explain(view.member(node), failure.description())
				: FailedDial.explain(node, failure, view, this.state.settings());
		if ((wrongCookie && !keys.hasExplicitCookie()) || failure.kind() == ConnectFailure.Kind.ENCRYPTION_REQUIRED
				|| failure.kind() == ConnectFailure.Kind.TLS_REFUSED) {
			warn(node, "Cannot link with " + node, cause);
		}
		this.session.links().connectFailed(node, failure.describedAs(cause));
		this.session.loop().input((membership, now) -> membership.connectFailed(node, cause, now));
	}

	@Override
	public void probeAnswered(NodeName node) {
		this.session.loop().input((membership, now) -> membership.probeAnswered(node, now));
	}

	@Override
	public void refused(NodeName node, InetAddress remote, HandshakeException.Reason cause, String detail) {
		KeyMismatch keys = this.state.diagnosis().keyMismatch();
		boolean wrongCookie = cause == HandshakeException.Reason.WRONG_COOKIE;
		if (wrongCookie) {
			keys.seenFrom(remote);
		}
		String reason = wrongCookie ? keys.explain(this.session.loop().view().member(node), detail) : detail;
		warn(node, "Refused a link to " + node + " from " + remote.getHostAddress(), reason);
		this.session.loop().input((membership, now) -> membership.linkRefused(node, reason));
	}

	private void warn(NodeName node, String problem, String reason) {
		this.state.reporting()
			.warnings()
			.warn(RateLimitedLog.Kind.LINK,
					() -> "Cluster '%s': %s: %s".formatted(this.state.settings().cluster(), problem, reason));
		// Any host can claim a name, and only the member table is bounded
		if (this.session.loop().view().member(node) != null) {
			this.session.links().warned(node, reason);
		}
	}

	@Override
	public void droppingBegan(String process, int waiting, NodeName from) {
		this.dropping.began(process, waiting, from);
	}

	@Override
	public void droppingEnded(String process, long count) {
		this.dropping.ended(process, count);
	}

	@Override
	public void registered() {
		if (this.state.diagnosis().registration().registered()) {
			this.state.reporting()
				.logger()
				.info("Cluster '" + this.state.settings().cluster() + "': this node is registered with EPMD again");
		}
		this.session.loop().announceAtOnce();
	}

	@Override
	public void notRegistered(String reason, boolean nameRefused) {
		if (!nameRefused && !this.state.settings().links().isEmbeddedEpmd() && this.state.settings().epmdIsOptional()) {
			continueWithoutEpmd();
			return;
		}
		this.state.diagnosis()
			.registration()
			.unregistered(reason, nameRefused, this.state.settings().transport().nanoTime());
	}

	private void continueWithoutEpmd() {
		this.state.diagnosis().registration().clearProblem();
		if (this.missingEpmdLogged.compareAndSet(false, true)) {
			this.state.reporting()
				.logger()
				.info("Cluster '%s': this host has no EPMD that registers this node, so Erlang and Elixir nodes cannot dial this node, nor can JVM nodes with macula.gossip.distribution.connect-to=announced. If they must, run epmd or set macula.gossip.distribution.embedded-epmd=true, and let no container or other program take TCP port %s."
					.formatted(this.state.settings().cluster(), this.state.settings().links().getEpmdPort()));
			// The first announcement waits for the registration
			this.session.loop().announceAtOnce();
		}
	}

}
