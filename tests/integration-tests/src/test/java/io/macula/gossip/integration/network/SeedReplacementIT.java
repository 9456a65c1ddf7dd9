package io.macula.gossip.integration.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for replacing a seed node (a node listed in {@code macula.gossip.peers}) on a
 * network without multicast. The replacement has a new address, but the remaining nodes
 * still resolve the seed's host name to the old address.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
@Timeout(240)
class SeedReplacementIT {

	private static final String WARNING = "have both been leading";

	private final Lan lan = new Lan(4);

	private final List<Instance> instances = new ArrayList<>();

	@TempDir
	private Path hostsFiles;

	@AfterEach
	void close() {
		this.instances.forEach(Instance::close);
		this.lan.close();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void clusterShouldKeepASingleLeaderWhenOneOfTwoSeedNodesIsReplaced(int replaced) throws Exception {
		this.lan.run("no-multicast", "all");
		Instance leader = launch(3, 1, 2);
		List<Instance> seeds = List.of(launch(1, 1, 2), launch(2, 1, 2));
		leader.awaitAnswer("members", 3);
		seeds.get(replaced - 1).terminate();
		Instance added = launch(4, (replaced == 1) ? new int[] { 4, 2 } : new int[] { 1, 4 });
		added.awaitAnswer("members", 3);
		Awaitility.await()
			.during(Duration.ofSeconds(4))
			.until(() -> !added.ask("leader").equals("none") && added.ask("leader").equals(leader.ask("leader")));
		assertThat(added.log()).doesNotContain("is now the leader");
		assertThat(this.instances).noneMatch((instance) -> instance.log().contains(WARNING));
	}

	@Test
	void replacingTheOnlySeedNodeShouldCauseAWarningAboutTwoLeaders() throws Exception {
		this.lan.run("no-multicast", "all");
		Instance seed = launch(1, 1);
		Instance survivor = launch(2, 1);
		survivor.awaitAnswer("members", 2);
		// Let the cluster settle before the seed node stops: the other node must have had
		// a leader for 4 s without interruption
		Awaitility.await().during(Duration.ofSeconds(4)).until(() -> !survivor.ask("leader").equals("none"));
		seed.terminate();
		survivor.awaitAnswer("leader", survivor.name());
		Instance added = launch(4, 4);
		added.awaitAnswer("leader", added.name());
		resolve(2, 4);
		Awaitility.await().until(() -> added.ask("leader").equals(survivor.ask("leader")));
		Awaitility.await().until(() -> (added.log() + survivor.log()).contains(WARNING));
		for (Instance instance : List.of(added, survivor)) {
			assertThat(instance.log().lines()).filteredOn((line) -> line.contains(WARNING))
				.hasSizeLessThan(2)
				.allSatisfy((line) -> assertThat(line).contains("WARN", added.name(), survivor.name()));
		}
	}

	private Instance launch(int host, int... seeds) throws IOException {
		List<String> prefix = new ArrayList<>(this.lan.command(host));
		prefix.addAll(List.of("env",
				"JAVA_TOOL_OPTIONS=-Dsun.net.inetaddr.ttl=0 -Djdk.net.hosts.file=" + resolve(host, seeds)));
		Instance instance = new Instance(prefix,
				List.of("macula.gossip.secret=a long random text", "macula.gossip.leader.enabled=true",
						"macula.gossip.peers=" + ((seeds.length > 1) ? "seed-1,seed-2" : "seed-1")));
		this.instances.add(instance);
		return instance;
	}

	/**
	 * Write the file with which a host resolves the names {@code seed-1} and {@code
	 * seed-2}.
	 * @param host the number of the host that uses the file
	 * @param seeds the numbers of the hosts that the names resolve to, in order
	 * @return the path of the file
	 */
	private Path resolve(int host, int... seeds) throws IOException {
		return Files.write(this.hostsFiles.resolve("hosts-" + host),
				IntStream.range(0, seeds.length)
					.mapToObj((index) -> "10.77.0.%d seed-%d".formatted(seeds[index], index + 1))
					.toList());
	}

}
