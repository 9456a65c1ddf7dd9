package io.macula.gossip.leader.election;

import java.util.List;
import java.util.Optional;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.NodeName;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.job.JobGate;
import io.macula.gossip.support.WarningSource;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * The {@link Leadership} bean. Its state is in the {@link ElectionRunner}, because a
 * test's spy is a copy of the bean. Thread-safe.
 */
@Internal
public final class GossipLeadership
		implements Leadership, JobGate.Source, WarningSource, ApplicationContextAware, SmartLifecycle, DisposableBean {

	private final ElectionRunner runner;

	public GossipLeadership(GossipClusterService cluster, ElectionSettings settings, @Nullable String application,
			ApplicationEventPublisher publisher) {
		this.runner = new ElectionRunner(this, cluster, settings, application, publisher);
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
	public void override(boolean leader) {
		this.runner.override(this, leader);
	}

	public long missedRuns() {
		return this.runner.missedRuns();
	}

	@Override
	public JobGate jobGate(Runnable whileLeading) {
		return this.runner.jobGate(this, whileLeading);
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

	@Override
	public void stop() {
		this.runner.stop();
	}

	@Override
	public boolean isRunning() {
		return this.runner.isRunning();
	}

	@Override
	public int getPhase() {
		return this.runner.getPhase();
	}

	@Override
	public void destroy() {
		this.runner.close();
	}

}
