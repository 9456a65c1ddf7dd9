package io.macula.gossip.test;

import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.leader.LeaderOnly;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code macula.gossip.standalone=true}, alone and combined with the test
 * annotations.
 */
@SpringBootTest(classes = StandaloneInTestsIT.Application.class,
		properties = { "macula.gossip.standalone=true", "macula.gossip.secret=${UNSET_SECRET}" })
class StandaloneInTestsIT {

	private static boolean runsJob(ApplicationContext context) {
		AtomicBoolean ran = new AtomicBoolean();
		context.getBean(Application.class).job(ran);
		return ran.get();
	}

	@Test
	void whenTestHasNoGossipAnnotationShouldRunServiceAndLeaderOnlyJob(ApplicationContext context) {
		assertThat(context.getBean(GossipClusterService.class).isRunning()).isTrue();
		assertThat(runsJob(context)).isTrue();
	}

	@Nested
	@AutoConfigureTestGossip
	class OnTheTestNetwork {

		@Test
		void testShouldControlMembersAndLeadership(ApplicationContext context, @Autowired GossipTestNetwork network) {
			network.join("billing");
			assertThat(context.getBean(GossipClusterService.class).getConnected()).hasSize(1);
			assertThat(runsJob(context)).isFalse();
			network.grantLeadership();
			assertThat(runsJob(context)).isTrue();
		}

	}

	@Nested
	@EnableGossip
	class OnLoopback {

		@Test
		void enableGossipShouldOverrideStandaloneAndUseLoopback(@Autowired GossipClusterService cluster) {
			assertThat(cluster.isStandalone()).isFalse();
			assertThat(cluster.getStatus().open()).isFalse();
			assertThat(cluster.getStatus().interfaces()).singleElement()
				.matches((used) -> used.address().isLoopbackAddress());
		}

	}

	@Nested
	@MockitoBean(types = GossipClusterService.class)
	class WithAMockedService {

		@Test
		void leaderOnlyJobShouldStillRun(ApplicationContext context) {
			assertThat(runsJob(context)).isTrue();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@LeaderOnly
		void job(AtomicBoolean ran) {
			ran.set(true);
		}

	}

}
