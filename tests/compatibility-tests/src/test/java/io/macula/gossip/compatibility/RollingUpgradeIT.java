package io.macula.gossip.compatibility;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.HandoverLog;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a rolling upgrade from the previous release (the baseline). Five instances are
 * replaced one at a time, while a cron job runs every second.
 */
@Requires(Baseline.class)
@Requires(Unix.class)
@Timeout(480)
@Tag("slow")
class RollingUpgradeIT {

	private final Node.Cluster cluster = new Node.Cluster(true);

	private final List<Node> started = new ArrayList<>();

	private final List<Node> running = new ArrayList<>();

	@AfterEach
	void close() {
		this.started.forEach(Node::close);
	}

	@Test
	void rollingUpgradeShouldNeverCauseTwoLeadersOrDuplicateCronRuns() throws Exception {
		for (int i = 0; i < 5; i++) {
			start(Build.BASELINE);
		}
		replaceLeader(Build.CURRENT);
		replaceLeader(Build.CURRENT);
		// Start an instance of the previous release this time. It will still be running
		// when an upgraded instance first becomes the leader, which tests an upgraded
		// leader with an old follower.
		replaceLeader(Build.BASELINE);
		replaceLeader(Build.CURRENT);
		replaceLeader(Build.CURRENT);
		assertThat(awaitLeader()).isSameAs(this.started.get(5));
		replaceLeader(Build.CURRENT);
		replaceLeader(Build.CURRENT);
		assertThat(awaitLeader()).isSameAs(this.started.get(7));
		replaceLeader(Build.CURRENT);

		List<String> lines = this.started.stream().flatMap((node) -> node.log().lines()).toList();
		assertThat(lines).filteredOn((line) -> line.startsWith("Ran at ")).isNotEmpty().doesNotHaveDuplicates();
		assertThat(lines).filteredOn((line) -> line.contains("is now the leader")).hasSize(9);
		assertThat(lines).noneMatch((line) -> line.contains("have both been leading"));
	}

	@ParameterizedTest
	@CsvSource({ "true, job.other", "true, job.zone", "false, job.zone" })
	void lateCronCallShouldNotRepeatTheRunOfAnotherRelease(boolean upgrade, String property) throws Exception {
		String[] job = { "--job.cron=*/5 * * * * *", "--" + property + "=Pacific/Chatham", "--job.late=true" };
		Node first = start(upgrade ? Build.BASELINE : Build.CURRENT, job);
		Node second = start(upgrade ? Build.CURRENT : Build.BASELINE, job);
		int before = runs(first).size();
		Awaitility.await().until(() -> runs(first).size() > before);
		first.terminate();
		Awaitility.await().until(() -> !runs(second).isEmpty());
		assertThat(runs(second).get(0)).isGreaterThanOrEqualTo(Collections.max(runs(first)) + 5);
	}

	@Test
	void runsThatAreMissedWhileABaselineLeaderDiesShouldBeReported() throws Exception {
		Node first = start(Build.BASELINE, "--job.cron=* * * * * *");
		Node second = start(Build.CURRENT, "--job.cron=* * * * * *");
		int before = runs(first).size();
		Awaitility.await().until(() -> runs(first).size() > before + 1);
		first.signal("STOP");
		Awaitility.await().during(Duration.ofSeconds(4)).until(() -> runs(second).isEmpty());
		first.signal("KILL");
		Awaitility.await().until(() -> !runs(second).isEmpty());
		Matcher missed = Pattern.compile("due from (\\S+) to (\\S+Z), .* missed").matcher(second.log());
		assertThat(missed.find()).as(second::log).isTrue();
		// The leader may not have told of its last run, and a late run can take a second
		long last = Collections.max(runs(first));
		assertThat(Instant.parse(missed.group(1)).getEpochSecond()).isBetween(last, last + 2);
		assertThat(runs(second).get(0) - Instant.parse(missed.group(2)).getEpochSecond()).isBetween(1L, 2L);
	}

	@Test
	void addingASecretInAnUpgradeShouldKeepOneLeader() throws Exception {
		Node.Cluster open = new Node.Cluster(false);
		for (Build build : List.of(Build.BASELINE, Build.CURRENT)) {
			String settings = "leader.enabled=true failure-detection.probe-timeout=30s " + ((build != Build.CURRENT)
					? "trust-open-cluster=false" : "secret=new distribution.accepted-cookies=macula");
			Node node = Node.of(build, open,
					Stream.of(settings.split(" ")).map("--macula.gossip."::concat).toArray(String[]::new));
			this.started.add(node);
			this.running.add(node);
			node.awaitStart();
			assertThat(awaitLeader()).isSameAs(this.started.get(0));
		}
		this.running.remove(0).terminate();
		assertThat(awaitLeader()).isSameAs(this.started.get(1));
	}

	@Test
	void leaderWithoutAJobShouldYieldOnceToABaselineNodeThatHasIt() throws Exception {
		Node web = start(Build.CURRENT, "--job.cron=-");
		Node worker = start(Build.BASELINE, "--job.cron=* * * * * *");
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !runs(worker).isEmpty());
		assertThat(awaitLeader()).isSameAs(worker);
		assertThat(web.log() + worker.log()).containsOnlyOnce("Yielding leadership")
			.doesNotContain("have both been leading");
	}

	@Test
	void sampleShouldTakeOverFromTheSampleOfTheBaseline() throws Exception {
		for (Build build : List.of(Build.BASELINE, Build.CURRENT)) {
			List<String> command = ApplicationProcess.javaWith(build.jar("sample-app").toString(),
					"org.springframework.boot.loader.launch.JarLauncher",
					"--macula.gossip.failure-detection.probe-timeout=30s");
			Node node = new Node(new ProcessBuilder(command), this.cluster);
			this.started.add(node);
			this.running.add(node);
			node.awaitStart();
			assertThat(awaitLeader()).isSameAs(this.started.get(0));
		}
		this.running.remove(0).terminate();
		assertThat(awaitLeader()).isSameAs(this.started.get(1));
		assertThat(this.started).allSatisfy((node) -> assertThat(node.log()).doesNotContain(" ERROR "));
	}

	private static List<Long> runs(Node node) {
		return node.log()
			.lines()
			.filter((line) -> line.startsWith("Ran at "))
			.map((line) -> Long.valueOf(line.substring("Ran at ".length())))
			.toList();
	}

	private void replaceLeader(Build build) throws Exception {
		Node leader = awaitLeader();
		this.running.remove(leader);
		leader.terminate();
		start(build);
		HandoverLog.assertReleased(leader.log());
	}

	private void start(Build build) throws Exception {
		start(build, "--job.cron=* * * * * *");
	}

	private Node start(Build build, String... job) throws Exception {
		// Starting a JVM can starve the leader of CPU. Use a long probe timeout, so that
		// the other nodes do not mark the leader down.
		String[] arguments = { "--spring.application.name=sample", "--macula.gossip.leader.enabled=true",
				"--macula.gossip.failure-detection.probe-timeout=30s", "--" + HandoverLog.DEBUG };
		Node node = Node.of(build, this.cluster, StringUtils.concatenateStringArrays(arguments, job));
		this.started.add(node);
		this.running.add(node);
		node.awaitStart();
		awaitLeader();
		return node;
	}

	private Node awaitLeader() {
		return Awaitility.await().ignoreExceptions().until(() -> {
			Map<String, Node> nodes = new HashMap<>();
			Set<String> leaders = new HashSet<>();
			for (Node node : this.running) {
				assertThat(node.connected()).hasSize(this.running.size() - 1);
				nodes.put(node.name(), node);
				leaders.add(node.read("/actuator/gossip/default", "$.leader"));
			}
			return (leaders.size() == 1) ? nodes.get(leaders.iterator().next()) : null;
		}, Objects::nonNull);
	}

}
