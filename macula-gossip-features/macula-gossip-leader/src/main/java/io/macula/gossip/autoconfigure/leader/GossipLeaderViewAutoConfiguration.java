package io.macula.gossip.autoconfigure.leader;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.feature.LeaderView;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.proxy.LeaderOnlyPostProcessor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that shows the leader to Actuator
 * and to tests. It also applies to an application that has excluded the election, and has
 * its own {@link Leadership}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
public final class GossipLeaderViewAutoConfiguration {

	@Bean
	@ConditionalOnBean(GossipClusterService.class)
	LeaderView gossipLeaderView(ObjectProvider<Leadership> leadership, ObjectProvider<LeaderOnlyPostProcessor> jobs) {
		return new LeadershipView(leadership, jobs);
	}

}
