package io.macula.gossip.compatibility;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Need;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a cluster of two instances of the sample application. One instance runs on a
 * Windows JDK under Wine. The other instance runs on the JDK that runs this test.
 */
@Timeout(300)
@Requires(WindowsIT.WindowsJdk.class)
@Tag("slow")
@Tag("windows")
class WindowsIT {

	private static final Path WINDOWS = Project.CACHE.resolve("windows");

	private final String sample = Build.CURRENT.jar("sample-app").toString();

	@Test
	void windowsNodeShouldLinkWithALinuxNodeUntilTheLinuxNodeStops() throws Exception {
		Node.Cluster cluster = new Node.Cluster(true);
		try (Node windows = new Node(underWine(), cluster)) {
			try (Node linux = new Node(new ProcessBuilder(ChildProcess.java("-jar", this.sample)), cluster)) {
				windows.awaitLinkWith(linux);
				assertThat(windows.<String>read("/actuator/env/os.name", "$.property.value")).startsWith("Windows");
				assertThat(windows.<String>read("/actuator/health", "$.components.gossip.status")).isEqualTo("UP");
				assertThat(linux.<String>read("/actuator/gossip/default", "$.members[0].application"))
					.isEqualTo("sample");
				assertThat(linux.<Boolean>read("/actuator/gossip/default", "$.members[0].encrypted")).isTrue();
			}
			Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> windows.connected().isEmpty());
		}
	}

	/**
	 * The nodes have different ports, so neither receives the other's multicast.
	 */
	@Test
	void windowsSeedShouldRespondWithoutMulticast() throws Exception {
		Node.Cluster ofSeed = new Node.Cluster(true);
		try (Node seed = new Node(underWine(), ofSeed)) {
			seed.awaitStart();
			List<String> command = ChildProcess.java("-jar", this.sample,
					"--macula.gossip.peers=127.0.0.1:" + ofSeed.port());
			try (Node joiner = new Node(new ProcessBuilder(command), new Node.Cluster(true))) {
				joiner.awaitLinkWith(seed);
				// A silent peer is reported by the first poll of the network after 10 s
				Awaitility.await()
					.during(Duration.ofSeconds(25))
					.untilAsserted(
							() -> assertThat(joiner.log()).doesNotContain("none of its addresses has responded"));
			}
		}
	}

	private ProcessBuilder underWine() {
		// The JDK's default NIO selector does not work under Wine, so the command sets a
		// different SelectorProvider
		ProcessBuilder wine = new ProcessBuilder("wine", WINDOWS.resolve("jdk/Library/lib/jvm/bin/java.exe").toString(),
				"-XX:TieredStopAtLevel=1",
				"-Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.WindowsSelectorProvider", "-jar",
				"Z:" + this.sample, "--management.endpoint.env.show-values=always");
		wine.environment().putAll(Map.of("WINEPREFIX", WINDOWS.resolve("wine").toString(), "WINEDEBUG", "-all"));
		return wine;
	}

	static final class WindowsJdk implements Need {

		@Override
		public Optional<String> missing() {
			return Files.isDirectory(WINDOWS.resolve("wine")) ? Optional.empty()
					: Optional.of("Wine and a Windows JDK: install wine and micromamba, then run .ci/windows-jdk");
		}

	}

}
