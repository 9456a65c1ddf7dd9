package io.macula.gossip.contract.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import io.macula.gossip.contract.SettingNames;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.TestCertificates;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.PatternMatchUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests each setting in {@code settings.txt}. A single node with the setting must be
 * healthy. Two nodes with the setting must link and elect one leader. If the manual
 * allows the setting to differ between nodes, the test is repeated with the setting on
 * only one of the two nodes.
 */
@ExtendWith(OutputCaptureExtension.class)
class SettingsContractIT {

	/**
	 * How long to watch a lone node for warnings. A node reports a problem with its own
	 * set-up in less time than this.
	 */
	private static final Duration ALONE = Duration.ofSeconds(7);

	private final Map<Row, RowCluster> clusters = new LinkedHashMap<>();

	@AfterEach
	void close() {
		this.clusters.values().forEach(RowCluster::close);
	}

	@Test
	void everyPropertyShouldHaveATestCaseInTheSettingsFile() throws IOException {
		String[] covered = Row.all().stream().map((row) -> "macula.gossip." + row.property()).toArray(String[]::new);
		assertThat(SettingNames.all()).hasSizeGreaterThan(40)
			.allMatch((name) -> PatternMatchUtils.simpleMatch(covered, name));
	}

	@Test
	void manualShouldListEachSettingThatMustBeEqualOnAllNodes() throws IOException {
		String sentence = Files.readAllLines(Project.ROOT.resolve("docs/properties.md"))
			.stream()
			.filter((line) -> line.startsWith("All nodes must agree on"))
			.findFirst()
			.orElseThrow();
		assertThat(Row.all()).filteredOn((row) -> row.kind().equals("shared"))
			.allSatisfy((row) -> assertThat(sentence).contains("`" + row.property() + "`"));
	}

	/**
	 * Each test case in {@code settings.txt} gets its own cluster. Checking that a node
	 * logs no warning takes several seconds. To wait only once, the test starts the first
	 * node of every cluster before that check.
	 */
	@TestFactory
	@Tag("slow")
	@Timeout(600)
	Stream<DynamicTest> eachEntryInTheSettingsFileShouldProduceAHealthyCluster(@TempDir Path directory,
			CapturedOutput output) throws Exception {
		Path keyStore = TestCertificates.create(directory).store();
		Row.all()
			.stream()
			.filter((row) -> row.kind().matches("any|shared"))
			.forEach((row) -> this.clusters.put(row, new RowCluster(row, keyStore)));
		this.clusters.values().forEach(RowCluster::startWithSetting);
		return Stream.concat(Stream.of(DynamicTest.dynamicTest("no lone node warns", () -> assertNoWarning(output))),
				this.clusters.keySet()
					.stream()
					.map((row) -> DynamicTest.dynamicTest(row.toString(), () -> check(row))));
	}

	/**
	 * Assert that no unexpected warning is logged. Two documented warnings are allowed:
	 * that the cluster is open, and that there are too few candidates for leadership.
	 */
	private static void assertNoWarning(CapturedOutput output) {
		Awaitility.await()
			.during(ALONE)
			.untilAsserted(() -> assertThat(Warnings.in(output))
				.allMatch((line) -> line.contains("is open: any host") || line.contains("leader.minimum-nodes is 2")));
	}

	private void check(Row row) {
		try (RowCluster cluster = this.clusters.get(row)) {
			assertThat(cluster.health().get(0)).as("health status of a single node with the settings %s", row)
				.startsWith(row.has("health.minimum-nodes=1") ? "DOWN" : "UP");
			cluster.startWithSetting();
			awaitLinked(cluster, row + ": two nodes link when both nodes have the setting", row.mayLead() ? 1 : 0);
			if (row.kind().equals("any")) {
				cluster.stopOldest();
				cluster.start();
				awaitLinked(cluster, row + ": two nodes link when only the node that started first has the setting", 1);
				cluster.stopOldest();
				cluster.startWithSetting();
				awaitLinked(cluster, row + ": two nodes link when only the node that started last has the setting", 1);
			}
		}
	}

	private static void awaitLinked(RowCluster cluster, String description, int leaders) {
		Awaitility.await(description).untilAsserted(() -> {
			assertThat(cluster.links()).as("each of the two nodes has exactly one link (known nodes: %s)", cluster)
				.containsExactly(1, 1);
			assertThat(cluster.health()).allMatch((health) -> health.startsWith("UP"));
			assertThat(cluster.leaderships()).filteredOn(Leadership::isLeader).hasSize(leaders);
			assertThat(cluster.leaderships().stream().map(Leadership::getLeader).distinct()).hasSizeLessThan(2);
		});
	}

}
