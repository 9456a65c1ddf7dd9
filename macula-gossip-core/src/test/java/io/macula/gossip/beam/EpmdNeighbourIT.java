package io.macula.gossip.beam;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for an Erlang node that is not part of the cluster but registers with the
 * embedded EPMD.
 */
@Tag("slow")
@Timeout(90)
@RequiresBeam
@Requires(Lan.Possible.class)
class EpmdNeighbourIT {

	private static final String NAMES = "exec 3<>/dev/tcp/10.78.0.1/4369; printf '\\x00\\x01n' >&3; timeout 10 cat <&3 2>/dev/null | tail -c +5";

	@Test
	void embeddedEpmdShouldServeAnUnrelatedErlangNodeAndLeaveItADaemon() throws Exception {
		try (HostLan lan = new HostLan(2)) {
			lan.run("plug", 1, 2);
			lan.run("plug", 2, 2);
			JvmPeer host = lan.start(1, "name=host@10.77.0.1", "interfaces=eth0");
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.ignoreExceptions()
				.untilAsserted(
						() -> assertThat(lan.run("exec", 1, "bash", "-c", NAMES.replace("10.78.0.1", "127.0.0.1")))
							.contains("name host at port"));
			JvmPeer visible = lan.start(1, "name=visible@10.77.0.1", "interfaces=eth0", "hidden=false");
			visible.awaitUp("host@10.77.0.1");
			assertThat(lan.run("exec", 2, "bash", "-c", NAMES)).isEmpty();

			List<String> erl = new ArrayList<>(lan.command(1));
			erl.addAll(List.of("erl", "-noshell", "-name", "rabbit@10.78.0.1", "-setcookie", "other", "-start_epmd",
					"false", "-epmd_module", "erl_epmd"));
			try (ChildProcess rabbit = new ChildProcess(new ProcessBuilder(erl))) {
				awaitRabbitFromTheOtherHost(lan);
				Awaitility.await().until(() -> logged(host, "This node serves EPMD", "'rabbit' uses it"));
				host.stop();
				visible.stop();
				Awaitility.await().until(() -> logged(host, "Started 'epmd -daemon'", "[rabbit]"));
				awaitRabbitFromTheOtherHost(lan);
			}
		}
	}

	private static void awaitRabbitFromTheOtherHost(HostLan lan) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(lan.run("exec", 2, "bash", "-c", NAMES)).contains("name rabbit at port"));
	}

	private static boolean logged(JvmPeer node, String... texts) {
		return node.log().stream().anyMatch((line) -> Stream.of(texts).allMatch(line::contains));
	}

}
