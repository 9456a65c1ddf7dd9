package io.macula.gossip.benchmarks.comparison;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ConsulAgentTests {

	@Test
	void shouldParseMembershipEventsFromLog() throws Exception {
		try (NodeProcess agent = new ConsulAgent("n1", List.of("cat"))) {
			agent.line("ready");
			agent.command("start");
			agent.line("==> Consul agent running!");
			agent.line(
					"    2026-12-24T02:12:42.786Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n2 127.0.0.2");
			agent.line(
					"    2026-12-24T02:12:42.787Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n3 127.0.0.3");
			agent.line(
					"    2026-12-24T02:12:52.761Z [INFO]  agent.server.serf.lan: serf: EventMemberFailed: n3 127.0.0.3");
			long last = 0;
			for (String what : List.of("ready", "start", "started", "up n2", "down n3")) {
				long time = agent.require(what, Duration.ZERO);
				assertThat(time).as(what).isGreaterThan(last);
				last = time;
			}
			assertThat(agent.has("up n3")).isFalse();
			agent.command("stop");
			assertThat(agent.lives(Duration.ofSeconds(30))).as("running after SIGTERM").isFalse();
		}
	}

}
