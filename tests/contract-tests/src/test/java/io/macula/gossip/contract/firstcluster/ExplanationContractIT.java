package io.macula.gossip.contract.firstcluster;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what the dashboard says about a node on another host, while an operator breaks
 * and corrects its secret.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class ExplanationContractIT extends AbstractHostsContract {

	private static final Duration POLL = Duration.ofMillis(500);

	@TestFactory
	List<DynamicTest> explanationShouldDescribeThePresent() {
		return List.of(row("a wrong secret that has been corrected", (hosts) -> {
			hosts.start(1).start(2, "secret=wrong", "node-name=app@10.77.0.2");
			Awaitility.await()
				.pollInterval(POLL)
				.until(() -> hosts.first().ask("explain 10.77.0.2").contains("signed with a different secret"));
			hosts.second().start("secret=hush");
			hosts.awaitLink();
			Awaitility.await().pollInterval(POLL).until(() -> hosts.first().ask("refused").equals("[]"));
			assertThat(hosts.first().ask("explain 10.77.0.2")).startsWith("[app@10.77.0.2: It has been connected")
				.doesNotContain("No announcement", "firewall", "refused");
		}), row("a named node that restarts with a wrong secret", (hosts) -> {
			hosts.start(1).start(2, "node-name=app@10.77.0.2").awaitLink();
			hosts.second().start("secret=wrong");
			Awaitility.await()
				.pollInterval(POLL)
				.untilAsserted(() -> assertThat(hosts.first().ask("explain app@10.77.0.2"))
					.startsWith("[It was stopped normally")
					.contains("Datagrams from 10.77.0.2 were refused", "different secret", "may be another process")
					.doesNotContain("has not announced itself"));
		}), row("a generated name whose secret has been corrected", (hosts) -> {
			hosts.start(1).start(2, "secret=wrong");
			Awaitility.await().pollInterval(POLL).until(() -> !hosts.first().ask("refused").equals("[]"));
			hosts.second().start("secret=hush");
			hosts.awaitLink();
			assertThat(hosts.first().ask("explain orders-1@10.77.0.2")).contains("refused earlier", "has since joined")
				.doesNotContain("No announcement", "firewall");
		}));
	}

}
