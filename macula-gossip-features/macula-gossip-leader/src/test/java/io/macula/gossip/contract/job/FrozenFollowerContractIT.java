package io.macula.gossip.contract.job;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.LoopbackApplications;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the leader of two instances does not wait for a frozen follower.
 */
@Tag("slow")
@Requires(Unix.class)
class FrozenFollowerContractIT {

	private static final String LEADER = "macula.gossip.leader.enabled=true";

	@Test
	void leaderShouldMakeEachRunWhileItsFollowerIsFrozen() throws InterruptedException {
		try (LoopbackApplications applications = new LoopbackApplications()) {
			ApplicationContext leader = applications.start("orders", EachSecond.class, LEADER);
			List<Long> runs = leader.getBean(EachSecond.class).runs();
			Awaitility.await().until(() -> !runs.isEmpty());
			List<String> command = ChildProcess.java(EachSecond.class.getName(), "--" + LEADER);
			applications.common().forEach((property) -> command.add("--" + property));
			try (ApplicationProcess follower = new ApplicationProcess(command)) {
				follower.awaitLine((line) -> line.startsWith("> follows"));
				runs.clear();
				Awaitility.await().until(() -> runs.size() >= 2);
				follower.signal("STOP");
				Awaitility.await().until(() -> runs.size() >= 9);
				List<Long> seconds = List.copyOf(runs);
				assertThat(seconds.get(8) - seconds.get(0)).as("the seconds of the runs, %s", seconds)
					.isLessThanOrEqualTo(9);
			}
		}
	}

	@EnableAutoConfiguration
	@EnableScheduling
	public static class EachSecond {

		private final List<Long> runs = new CopyOnWriteArrayList<>();

		public List<Long> runs() {
			return this.runs;
		}

		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		public void run() {
			this.runs.add(Instant.now().getEpochSecond());
		}

		public static void main(String[] args) {
			Leadership leadership = SpringApplication.run(EachSecond.class, args).getBean(Leadership.class);
			Awaitility.await().until(() -> leadership.getLeader().isPresent());
			System.out.println("> follows");
		}

	}

}
