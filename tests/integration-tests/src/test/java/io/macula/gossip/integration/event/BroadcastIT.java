package io.macula.gossip.integration.event;

import java.util.List;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for events and cache eviction between processes.
 */
@Timeout(240)
@Tag("slow")
class BroadcastIT {

	private static final String CACHES = "macula.gossip.cache.names=prices";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	@Requires(Lan.Possible.class)
	void whenAPartitionHealsShouldReportMissedEventsAndDropStaleCacheEntries() throws Exception {
		try (Lan lan = new Lan(2)) {
			Instance a = this.cluster.launch(lan, 1, CACHES);
			Instance b = this.cluster.launch(lan, 2, CACHES);
			a.awaitAnswer("members", 2);
			b.awaitAnswer("members", 2);
			assertThat(b.ask("price ACME")).isEqualTo("1");

			lan.run("partition", "1", "2");
			assertThat(a.ask("publish in-flight")).contains(b.name());
			a.awaitAnswer("members", 1);
			b.awaitAnswer("price ACME", 2);
			assertThat(a.ask("publish lost")).contains(b.name());
			a.ask("evict ACME");

			lan.run("heal");
			b.awaitAnswer("price ACME", 3);
			assertThat(a.ask("publish after")).isEqualTo("[]");
			Awaitility.await().until(() -> b.printed("note").contains("after"));
			assertThat(b.printed("note")).containsExactly("after");
			assertThat(b.printed("missed")).containsExactly("2");
		}
	}

	@Test
	@Requires(Lan.Possible.class)
	void whenTheWriterRestartsUnderItsNameInAPartitionShouldReportMissedEventsAndClearTheCaches() throws Exception {
		try (Lan lan = new Lan(2)) {
			Instance writer = this.cluster.launch(lan, 1, CACHES);
			Instance reader = this.cluster.launch(lan, 2, CACHES);
			reader.awaitAnswer("members", 2);
			assertThat(reader.ask("price ACME")).isEqualTo("1");

			lan.run("partition", "1", "2");
			reader.awaitAnswer("price ACME", 2);
			writer.ask("evict ACME");
			String name = writer.name();
			writer.kill();
			assertThat(this.cluster.launch(lan, 1, CACHES, "macula.gossip.node-name=" + name).name()).isEqualTo(name);

			lan.run("heal");
			reader.awaitAnswer("price ACME", 3);
			Awaitility.await().untilAsserted(() -> assertThat(reader.printed("missed")).containsExactly("1"));
		}
	}

	@Test
	@Requires(Lan.Possible.class)
	void whenClusterHasNoSecretShouldExchangeNoEventsWithAnotherMachine() throws Exception {
		try (Lan lan = new Lan(2);
				Instance careful = new Instance(lan.command(1), List.of("macula.gossip.trust-open-cluster=false"));
				Instance trusting = new Instance(lan.command(2), List.of("macula.gossip.trust-open-cluster=true"))) {
			String name = careful.name();
			trusting.awaitAnswer("members", 2);
			assertThat(trusting.ask("publish refused")).contains(name);
			assertThat(careful.ask("publish private")).isEqualTo("[]");
			assertThat(careful.printed("note")).containsExactly("private");
			assertThat(trusting.printed("note")).containsExactly("refused");
		}
	}

	@Test
	void senderShouldKeepDeliveringToOtherReceiversWhenOneReceiverBlocks() throws Exception {
		Instance sender = this.cluster.launch(CACHES);
		Instance blocked = this.cluster.launch(CACHES);
		Instance healthy = this.cluster.launch(CACHES);
		blocked.ask("block");
		healthy.name();
		sender.awaitAnswer("members", 3);

		// The sender must not queue every event for the blocked receiver. The events
		// total 150 MB, which would overflow the sender's 128 MB heap.
		long unreachable = flood(sender, 15000);
		healthy.awaitAnswer("flooded", 15000);
		assertThat(unreachable).isGreaterThan(14000);

		assertThat(blocked.ask("price ACME")).isEqualTo("1");
		sender.ask("evict ACME");
		blocked.awaitAnswer("price ACME", 2);

		blocked.ask("release");
		Awaitility.await()
			.untilAsserted(() -> assertThat(blocked.printed("missed")).containsExactly(String.valueOf(unreachable)));
		assertThat(blocked.ask("flooded")).isEqualTo(String.valueOf(15000 - unreachable));

		// The receiver must clear its cache when the sender crashes. The sender may have
		// changed data without sending the eviction.
		sender.kill();
		blocked.awaitAnswer("price ACME", 3);
	}

	/**
	 * Publish the events in batches of 1000, because on a slow machine a single command
	 * for all events would time out.
	 */
	private static long flood(Instance sender, int events) throws Exception {
		long unreachable = 0;
		for (int sent = 0; sent < events; sent += 1000) {
			unreachable += Long.parseLong(sender.ask("flood " + Math.min(1000, events - sent)));
		}
		return unreachable;
	}

}
