package io.macula.gossip.autoconfigure.leader;

import java.util.Optional;

import io.macula.gossip.NodeName;
import io.macula.gossip.feature.LeaderView;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.proxy.LeaderOnlyPostProcessor;

import org.springframework.beans.factory.ObjectProvider;

/**
 * Shows the {@link Leadership} bean, which may be the application's own or a mock.
 */
record LeadershipView(ObjectProvider<Leadership> leadership,
		ObjectProvider<LeaderOnlyPostProcessor> jobs) implements LeaderView {

	@Override
	public boolean isEnabled() {
		return this.leadership.getIfUnique() != null;
	}

	@Override
	public boolean isLeader() {
		Leadership found = this.leadership.getIfUnique();
		return found != null && found.isLeader();
	}

	@Override
	public Optional<NodeName> getLeader() {
		return Optional.ofNullable(this.leadership.getIfUnique()).flatMap(Leadership::getLeader);
	}

	@Override
	public void interruptJobs() {
		this.jobs.ifAvailable((found) -> found.runningJobs().interrupt());
	}

}
