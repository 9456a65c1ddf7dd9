package io.macula.gossip.test;

import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.proxy.LeaderOnlyPostProcessor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderOnly} in a test that does not start the node.
 */
@SpringBootTest(properties = "macula.gossip.leader.enabled=true")
@ExtendWith(OutputCaptureExtension.class)
class PlainTestLeaderTests {

	@Test
	void whenALeaderOnlyMethodIsSkippedShouldWarnOnceHowToRunItInTests(@Autowired Application application,
			@Autowired LeaderOnlyPostProcessor jobs, CapturedOutput output) {
		Awaitility.await().until(() -> jobs.skippedRuns() >= 5);
		assertThat(output).as("Spring's own calls cause no warning")
			.contains("the node is not started")
			.doesNotContain("WARN");
		application.report();
		application.report();
		assertThat(output.getOut().lines()).filteredOn((line) -> line.contains("WARN"))
			.singleElement()
			.asString()
			.contains("report()", "@AutoConfigureTestGossip", "macula.gossip.standalone=true", "grantLeadership()");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application implements CommandLineRunner {

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			throw new IllegalStateException("not the leader");
		}

		@LeaderOnly
		@Scheduled(fixedRate = 10)
		void poll() {
			throw new IllegalStateException("not the leader");
		}

		@LeaderOnly
		void report() {
			throw new IllegalStateException("not the leader");
		}

	}

}
