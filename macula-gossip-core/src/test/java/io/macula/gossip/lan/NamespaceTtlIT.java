package io.macula.gossip.lan;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the TTL with which announcements arrive at another host.
 */
@Requires(Lan.Possible.class)
class NamespaceTtlIT {

	private static final Pattern COUNTER = Pattern.compile("counter packets (\\d+)");

	@ParameterizedTest
	@CsvSource({ "addr=230.1.1.251, interval=100, ip ttl, 1", "addr=230.1.1.251, ttl=7, ip ttl, 7",
			"addr=ff15::6d61:6375, ttl=7, ip6 hoplimit, 7" })
	void announcementsShouldHaveTheConfiguredTtl(String group, String setting, String field, int ttl) {
		try (Lan lan = field.startsWith("ip6") ? new Lan(2, "--ipv6") : new Lan(2)) {
			nft(lan, """
					table inet capture {
						chain arriving {
							type filter hook prerouting priority 0;
							udp dport 45892 %1$s %2$d counter
							udp dport 45892 %1$s != %2$d counter
						}
					}""".formatted(field, ttl));
			try (JvmPeer sender = new JvmPeer(lan.command(1), group, "interval=100", setting)) {
				Awaitility.await().until(() -> counters(lan).stream().anyMatch((count) -> count >= 3));
				assertThat(counters(lan).get(1)).as("announcements with another TTL").isZero();
			}
		}
	}

	private static List<Long> counters(Lan lan) {
		return COUNTER.matcher(nft(lan, "list table inet capture"))
			.results()
			.map((counter) -> Long.valueOf(counter.group(1)))
			.toList();
	}

	private static String nft(Lan lan, String script) {
		List<String> command = new ArrayList<>(lan.command(2));
		command.addAll(List.of("nft", script));
		ChildProcess.Result result = ChildProcess.run(command);
		assertThat(result.status()).as(result.output()).isZero();
		return result.output();
	}

}
