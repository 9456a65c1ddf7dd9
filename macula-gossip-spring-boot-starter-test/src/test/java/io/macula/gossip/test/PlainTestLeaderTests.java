package io.macula.gossip.test;

import io.macula.gossip.leader.LeaderOnly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderOnly} in a test that does not start the node.
 */
@SpringBootTest(properties = "macula.gossip.leader.enabled=true")
@ExtendWith(OutputCaptureExtension.class)
class PlainTestLeaderTests {

	@Test
	void whenALeaderOnlyMethodIsSkippedShouldLogOnceHowToRunItInTests(@Autowired Application application,
			CapturedOutput output) {
		application.report();
		application.report();
		assertThat(output.getOut()).containsOnlyOnce("@AutoConfigureTestGossip")
			.containsOnlyOnce("macula.gossip.standalone=true")
			.contains("grantLeadership()");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@LeaderOnly
		void report() {
			throw new IllegalStateException("not the leader");
		}

	}

}
