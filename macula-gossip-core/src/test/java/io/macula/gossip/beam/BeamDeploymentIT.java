package io.macula.gossip.beam;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for linking to a BEAM node on another host. The BEAM node either has a short name
 * ({@code -sname}) or runs without EPMD.
 */
@Tag("slow")
@Timeout(120)
@RequiresBeam
@Requires(Lan.Possible.class)
class BeamDeploymentIT {

	private final HostLan lan = new HostLan(2);

	@TempDir
	private Path directory;

	@BeforeEach
	void writeHosts() throws IOException {
		Files.writeString(this.directory.resolve("inetrc"), """
				{host, {10,77,0,1}, ["box1"]}.
				{host, {10,77,0,2}, ["box2"]}.
				{lookup, [file]}.
				""");
	}

	@AfterEach
	void close() {
		this.lan.close();
	}

	@Test
	void linkingToABeamNodeWithAShortNameShouldRequireAnAdvertisedHost() throws Exception {
		List<String> epmd = new ArrayList<>(this.lan.command(2));
		epmd.add("epmd");
		try (ChildProcess daemon = new ChildProcess(new ProcessBuilder(epmd))) {
			Awaitility.await()
				.ignoreExceptions()
				.until(() -> this.lan.run("exec", 2, "epmd", "-names").contains("up and running"));
			try (BeamPeer beam = BeamPeer.onHost(this.directory, this.lan, 2, "-sname", "app@box2")) {
				JvmPeer longName = this.lan.start(1, "secret=hush");
				longName.awaitStatus("member app@box2 DISCOVERED", "short name", "macula.gossip.advertised-host");
				longName.stop();

				JvmPeer shortName = this.lan.start(1, "secret=hush", "advertised-host=box1");
				shortName.awaitUp("app@box2");
				assertThat(shortName.name()).endsWith("@box1");
				beam.awaitLine(("up " + shortName.name())::equals);
			}
		}
	}

	@Test
	void jvmNodeShouldLinkToABeamNodeWithoutEpmdOnlyWhenBothUseTheSamePort() throws Exception {
		try (BeamPeer beam = BeamPeer.onHost(this.directory, this.lan, 2, "-name", "app@10.77.0.2", "-erl_epmd_port",
				"6789")) {
			JvmPeer randomPort = this.lan.start(1, "secret=hush");
			randomPort.awaitStatus("explanation app@10.77.0.2", "it is an Erlang or Elixir node",
					"macula.gossip.distribution.port to its -erl_epmd_port");
			randomPort.stop();

			JvmPeer samePort = this.lan.start(1, "name=jvm@10.77.0.1", "secret=hush", "link-port=6789");
			samePort.awaitUp("app@10.77.0.2");

			// Make the Erlang node close the link. The JVM node must be the one to
			// reconnect, because Macula's Erlang code does not reconnect to hidden nodes
			// (nodes that erlang:nodes() omits), and the JVM node is hidden.
			beam.writeLine("put(content, true), erlang:disconnect_node('jvm@10.77.0.1').");
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThat(samePort.seen("app@10.77.0.2")).hasSize(3));
		}
	}

}
