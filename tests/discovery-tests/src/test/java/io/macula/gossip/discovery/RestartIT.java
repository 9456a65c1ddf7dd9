package io.macula.gossip.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for discovery while real processes restart or fail under HTTP load. They use the
 * default settings and no retries.
 */
@Requires(Unix.class)
@Timeout(300)
@Tag("slow")
class RestartIT {

	private static final Duration START_UP = Duration.ofMinutes(2);

	private final Applications applications = new Applications();

	private final ConfigurableApplicationContext caller = this.applications.start("caller", Caller.class);

	@AfterEach
	void close() {
		this.applications.close();
	}

	@Test
	void noRequestShouldFailWhenThreeInstancesRestartOneAtATime() throws Exception {
		List<String> labels = new ArrayList<>(List.of("old-0", "old-1", "old-2"));
		List<ChildProcess> old = new ArrayList<>();
		for (String label : labels) {
			old.add(this.applications.launchOrders(label));
		}
		try (Load load = loadOn(3)) {
			load.awaitAnswersOnlyFrom(labels.toArray(String[]::new));
			for (int i = 0; i < 3; i++) {
				old.get(i).terminate();
				labels.set(i, "new-" + i);
				awaitInstances(2);
				this.applications.launchOrders(labels.get(i));
				awaitInstances(3);
				load.awaitAnswersOnlyFrom(labels.toArray(String[]::new));
			}
			assertThat(load.distinctOutcomes()).containsOnly("old-0", "old-1", "old-2", "new-0", "new-1", "new-2");
		}
	}

	@Test
	void instanceShouldReceiveRequestsOnlyWhileItIsReadyAndResponsive() throws Exception {
		this.applications.launchOrders("steady");
		ChildProcess other = this.applications.launchOrders("other", "--warm-up");
		GossipClusterService cluster = this.caller.getBean(GossipClusterService.class);
		Awaitility.await().atMost(START_UP).until(() -> cluster.getConnected().size() == 2);
		try (Load load = loadOn(1)) {
			load.awaitAnswersOnlyFrom("steady");
			assertThat(load.distinctOutcomes()).as("an instance that is warming up gets no requests")
				.containsOnly("steady");
			other.writeLine("ready");
			load.awaitAnswersOnlyFrom("steady", "other");

			other.signal("STOP");
			assertThat(cluster.drain(Duration.ofMillis(200)))
				.as("drain() returns false if a frozen node does not respond within the timeout")
				.isFalse();
			load.awaitAnswersOnlyFrom("steady");
			other.signal("CONT");
			load.awaitAnswersOnlyFrom("steady", "other");

			other.kill();
			load.awaitAnswersOnlyFrom("steady");
		}
	}

	private Load loadOn(int instances) {
		awaitInstances(instances);
		return new Load(this.caller.getBean(RestClient.Builder.class).build());
	}

	private void awaitInstances(int instances) {
		DiscoveryClient discovery = this.caller.getBean(DiscoveryClient.class);
		Awaitility.await().atMost(START_UP).until(() -> discovery.getInstances("orders").size() == instances);
	}

}
