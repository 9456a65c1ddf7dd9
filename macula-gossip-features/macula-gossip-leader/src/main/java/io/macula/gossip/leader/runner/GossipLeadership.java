package io.macula.gossip.leader.runner;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.NodeName;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.feature.LeaderOverride;
import io.macula.gossip.feature.WarningSource;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.election.ElectionSettings;
import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.report.JobState;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.SmartLifecycle;

/**
 * The {@link Leadership} bean. Its state is in a {@link LeadershipRunner}, because a
 * test's spy is a copy of the bean. Thread-safe.
 */
@Internal
public final class GossipLeadership implements LeaderOverride, Leadership, JobGate.Source, WarningSource,
		ApplicationContextAware, SmartLifecycle, DisposableBean {

	private final FeatureNode cluster;

	private final LeadershipRunner runner;

	private volatile boolean leavesLate;

	public GossipLeadership(FeatureNode cluster, ElectionSettings settings, @Nullable String application,
			BooleanSupplier healthy, LeadershipPublisher publisher) {
		this.cluster = cluster;
		this.runner = new ElectionRunner(this, cluster, settings, application, healthy, publisher);
	}

	private GossipLeadership(FeatureNode cluster, boolean candidate, LeadershipPublisher publisher) {
		this.cluster = cluster;
		this.runner = new StandaloneRunner(this, cluster, candidate, publisher);
	}

	/**
	 * Create the leadership of a cluster of one, which holds no election.
	 * @param cluster the cluster
	 * @param candidate whether this instance leads
	 * @param publisher publishes the leadership events
	 * @return the leadership
	 */
	public static GossipLeadership standalone(FeatureNode cluster, boolean candidate, LeadershipPublisher publisher) {
		return new GossipLeadership(cluster, candidate, publisher);
	}

	@Override
	public boolean isLeader() {
		return this.runner.isLeader();
	}

	@Override
	public Optional<NodeName> getLeader() {
		return this.runner.getLeader();
	}

	@Override
	public void yield() {
		this.runner.stepDown(this);
	}

	/**
	 * Replace the election with a test's decision.
	 * @param leader whether this instance is the leader
	 */
	@Override
	public void override(boolean leader) {
		this.runner.override(this, leader);
	}

	public long missedRuns() {
		return this.runner.missedRuns();
	}

	/**
	 * Return whether this instance has its place in the queue for the lead. It knows the
	 * leader earlier, and a leader that yields in between leads again.
	 * @return whether it leads or could take over
	 */
	public boolean isQueued() {
		return this.runner.isQueued();
	}

	@Override
	public JobGate jobGate(Runnable afterStep) {
		return this.runner.jobGate(this, afterStep);
	}

	@Override
	public List<String> warnings(GossipClusterService cluster) {
		return this.runner.warnings(cluster);
	}

	@Override
	public void setApplicationContext(ApplicationContext context) {
		this.runner.observe(context);
	}

	@Override
	public void start() {
		this.runner.start();
	}

	/**
	 * Note that this bean's context has begun to close, so that a successor does not
	 * depend on this instance's vote.
	 */
	public void closing() {
		this.runner.closing();
	}

	@Override
	public void stop() {
		this.runner.stop(this.leavesLate ? LeaderShutdown.GRACE : JobState.HANDOVER_TIMEOUT.plusSeconds(3));
	}

	/**
	 * Return the runner, and let it stop without waiting for long jobs, if this is the
	 * leadership of a node that stays connected while the context closes.
	 */
	@Nullable LeadershipRunner leaveLate(GossipClusterService cluster) {
		if (cluster != this.cluster.service()) {
			return null;
		}
		this.leavesLate = true;
		return this.runner;
	}

	@Override
	public boolean isRunning() {
		return this.runner.isRunning();
	}

	/**
	 * Stop before the node leaves, and before what the revoked listeners publish is
	 * flushed.
	 */
	@Override
	public int getPhase() {
		return this.cluster.service().getPhase() + 2;
	}

	@Override
	public void destroy() {
		this.runner.close();
	}

}
