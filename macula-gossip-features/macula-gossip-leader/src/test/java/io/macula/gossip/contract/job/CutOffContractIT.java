package io.macula.gossip.contract.job;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.feature.WarningSource;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a host which loses its path to the two others runs no job and releases
 * nobody's work, and that they release its work once. In an even split, both sides lead.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class CutOffContractIT {

	/** More than a queue of held calls takes. */
	private static final int ORDERS = 2000;

	private final List<ApplicationProcess> instances = new ArrayList<>();

	@ParameterizedTest
	@CsvSource({ "true, 2", "true, 1", "false, 1" })
	void hostThatIsCutOffShouldReleaseNobody(boolean leader, int minimum) throws Exception {
		try (Lan lan = new Lan(3)) {
			try {
				IntStream.rangeClosed(1, 3).forEach((each) -> start(lan, each, minimum));
				awaitAll(" 2");
				String state = this.instances.get(0).ask("state");
				ApplicationProcess cut = this.instances.stream()
					.filter((each) -> state.startsWith(each.name() + " ") == leader)
					.findFirst()
					.orElseThrow();
				int host = this.instances.indexOf(cut) + 1;
				lan.run("partition", host, "1 2 3".replace(String.valueOf(host), ""));
				Awaitility.await()
					.during(Duration.ofSeconds(8))
					.atMost(Duration.ofMinutes(1))
					.until(() -> released("released").contains(cut.name()));
				assertThat(cut.printed("released")).isEmpty();
				assertThat(cut.log()).contains("it may be cut off", "It does not lead until");
				int runs = cut.printed("ran").size();
				int all = released("ran").size();
				Awaitility.await().until(() -> released("ran").size() >= all + 20);
				assertThat(cut.printed("ran")).as("runs on the side that is cut off").hasSize(runs);
				assertThat(cut.ask("warnings")).contains("It does not lead until");
				lan.run("heal");
				awaitAll(" 2");
				Awaitility.await()
					.during(Duration.ofSeconds(8))
					.atMost(Duration.ofSeconds(20))
					.until(() -> released("released"), List.of(cut.name())::equals);
				assertThat(released("passed-on")).containsExactly(cut.name());
				if (!leader) {
					assertThat(released("order")).containsExactly("listener first, then " + ORDERS);
				}
			}
			finally {
				this.instances.forEach(ApplicationProcess::close);
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "1, 2", "2, 0" })
	void evenSplitShouldGiveEachSideALeaderUnlessTheMinimumIsAMajority(int minimum, int leaders) throws Exception {
		try (Lan lan = new Lan(2)) {
			try {
				IntStream.rangeClosed(1, 2).forEach((host) -> start(lan, host, minimum));
				awaitAll(" 1");
				lan.run("partition", 1, "2");
				awaitAll(" 0");
				awaitLeaders(leaders);
				lan.run("heal");
				awaitAll(" 1");
				awaitLeaders(1);
			}
			finally {
				this.instances.forEach(ApplicationProcess::close);
			}
		}
	}

	private void awaitLeaders(int count) {
		Awaitility.await().during(Duration.ofSeconds(3)).untilAsserted(() -> {
			int leaders = 0;
			for (ApplicationProcess instance : this.instances) {
				leaders += instance.ask("state").startsWith(instance.name() + " ") ? 1 : 0;
			}
			assertThat(leaders).as("instances that lead").isEqualTo(count);
		});
	}

	@Test
	@Timeout(240)
	void whenTheLeaderIsRedeployedWhileItHoldsCallsShouldMakeEachOnce() throws Exception {
		try (Lan lan = new Lan(2)) {
			try {
				IntStream.of(1, 1, 2, 2, 2).forEach((host) -> start(lan, host, 1));
				awaitAll(" 4");
				List<ApplicationProcess> silent = List.copyOf(this.instances.subList(2, 5));
				silent.forEach((instance) -> instance.signal("STOP"));
				ApplicationProcess leader = this.instances.get(0);
				Awaitility.await().until(() -> leader.log().contains("it may be cut off"));
				leader.terminateKeepingOutput();
				IntStream.of(1, 1, 1).forEach((host) -> start(lan, host, 1));
				List<String> names = Stream.concat(Stream.of(leader), silent.stream())
					.map(ApplicationProcess::name)
					.toList();
				Awaitility.await()
					.during(Duration.ofSeconds(3))
					.untilAsserted(() -> assertThat(released("released")).containsExactlyInAnyOrderElementsOf(names));
				assertThat(leader.log()).doesNotContain("may have run on no instance");
			}
			finally {
				this.instances.forEach(ApplicationProcess::close);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Timeout(240)
	@Requires(Baseline.class)
	void clusterWithBaselineNodesShouldHaveOneLeaderAfterEachHeal(boolean baselineLeads) throws Exception {
		try (Lan lan = new Lan(3)) {
			try {
				IntStream.rangeClosed(1, 3).forEach((host) -> start(lan, host, 1, (host == 1) == baselineLeads));
				for (int host = 1; host <= 2; host++) {
					awaitAll(" 2");
					lan.run("partition", host, "1 2 3".replace(String.valueOf(host), ""));
					ApplicationProcess cut = this.instances.get(host - 1);
					Awaitility.await().until(() -> cut.ask("state").endsWith(" 0"));
					lan.run("heal");
					Awaitility.await().during(Duration.ofSeconds(2)).untilAsserted(() -> {
						String state = cut.ask("state");
						assertThat(state).endsWith(" 2").doesNotStartWith("none");
						for (ApplicationProcess instance : this.instances) {
							assertThat(instance.ask("state")).isEqualTo(state);
						}
					});
				}
			}
			finally {
				this.instances.forEach(ApplicationProcess::close);
			}
		}
	}

	private List<String> released(String kind) {
		return this.instances.stream().flatMap((instance) -> instance.printed(kind).stream()).toList();
	}

	private void awaitAll(String end) {
		this.instances.forEach((instance) -> Awaitility.await().until(() -> instance.ask("state").endsWith(end)));
	}

	private void start(Lan lan, int host, int minimum) {
		start(lan, host, minimum, false);
	}

	private void start(Lan lan, int host, int minimum, boolean baseline) {
		List<String> command = new ArrayList<>(lan.command(host));
		command.addAll(ApplicationProcess.javaWith(
				baseline ? Baseline.classPath() : System.getProperty("java.class.path"), Application.class.getName(),
				"--macula.gossip.leader.enabled=true", "--macula.gossip.leader.minimum-nodes=" + minimum));
		ApplicationProcess instance = new ApplicationProcess(command);
		this.instances.add(instance);
		instance.name();
		Awaitility.await().until(() -> host < minimum || !instance.ask("state").startsWith("none"));
	}

	@ImportAutoConfiguration({ GossipAutoConfiguration.class, GossipLeaderAutoConfiguration.class })
	@Import(Orders.class)
	@EnableScheduling
	public static class Application {

		@Autowired
		private Orders orders;

		public static void main(String[] args) {
			ApplicationContext context = SpringApplication.run(Application.class, args);
			System.out.println("> started " + Cluster.service(context).getNodeName());
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
				.forEach((line) -> System.out
					.println("> = " + (line.equals("warnings") ? warnings(context) : state(context))));
		}

		private static String state(ApplicationContext context) {
			return context.getBean(Leadership.class).getLeader().map(NodeName::value).orElse("none") + " "
					+ Cluster.service(context).getConnected().size();
		}

		/**
		 * Return what the endpoint and the dashboard show.
		 */
		private static List<String> warnings(ApplicationContext context) {
			return ((WarningSource) context.getBean(Leadership.class)).warnings(Cluster.service(context));
		}

		@EventListener
		void down(NodeDownEvent event) {
			boolean first = this.orders.hasReleased();
			this.orders.passedOn(event.getNode().name());
			if (first) {
				AtomicInteger made = new AtomicInteger();
				IntStream.range(0, ORDERS).forEach((order) -> this.orders.each(made));
				System.out.println("> order listener first, then " + made);
			}
		}

	}

	static class Orders {

		private volatile boolean released;

		boolean hasReleased() {
			return this.released;
		}

		@LeaderOnly
		@Scheduled(fixedRate = 100)
		void poll() {
			System.out.println("> ran once");
		}

		@LeaderOnly
		void each(AtomicInteger made) {
			made.incrementAndGet();
		}

		@LeaderOnly
		@EventListener
		@Order(0)
		void release(NodeDownEvent event) {
			this.released = true;
			System.out.println("> released " + event.getNode().name());
		}

		@LeaderOnly
		void passedOn(NodeName node) {
			System.out.println("> passed-on " + node);
		}

	}

}
