package io.macula.gossip.test;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for leadership on the {@link GossipTestNetwork}.
 */
@SpringBootTest(classes = TestNetworkLeaderTests.Application.class, properties = "macula.gossip.leader.enabled=true")
@AutoConfigureTestGossip
class TestNetworkLeaderTests {

	@Test
	void whenLeadershipIsGrantedShouldRunLeaderOnlyMethodsUntilRevoked(@Autowired GossipTestNetwork network,
			@Autowired Application application, @Autowired Leadership leadership) {
		application.job();
		network.grantLeadership();
		assertThat(leadership.getLeader()).isPresent();
		application.job();
		network.revokeLeadership();
		application.job();
		assertThat(leadership.isLeader()).isFalse();
		assertThat(application.log()).containsExactly("LeadershipGrantedEvent", "job", "LeadershipRevokedEvent");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		private final List<String> log = new CopyOnWriteArrayList<>();

		List<String> log() {
			return this.log;
		}

		@LeaderOnly
		void job() {
			this.log.add("job");
		}

		@EventListener({ LeadershipGrantedEvent.class, LeadershipRevokedEvent.class })
		void changed(Object event) {
			this.log.add(event.getClass().getSimpleName());
		}

	}

}
