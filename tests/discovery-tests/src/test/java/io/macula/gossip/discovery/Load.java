package io.macula.gossip.discovery;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;

import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls {@code orders} from four threads, each with a pause of 10 ms, and records the
 * label that answered or the failure.
 */
final class Load implements AutoCloseable {

	private static final int THREADS = 4;

	private static final int WINDOW = 100;

	private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(THREADS);

	private final List<String> outcomes = new ArrayList<>();

	Load(RestClient client) {
		for (int i = 0; i < THREADS; i++) {
			this.executor.scheduleWithFixedDelay(() -> record(call(client)), 0, 10, TimeUnit.MILLISECONDS);
		}
	}

	private static String call(RestClient client) {
		try {
			return client.get().uri("http://orders/label").retrieve().body(String.class);
		}
		catch (RuntimeException ex) {
			return "failed: " + ex;
		}
	}

	private synchronized void record(String outcome) {
		this.outcomes.add(outcome);
	}

	private synchronized List<String> outcomes() {
		return List.copyOf(this.outcomes);
	}

	/**
	 * Wait until 100 further calls in a row were answered by these instances, and by each
	 * of them.
	 */
	void awaitAnswersOnlyFrom(String... labels) {
		int start = outcomes().size();
		Awaitility.await().atMost(1, TimeUnit.MINUTES).untilAsserted(() -> {
			List<String> all = outcomes();
			assertThat(all.size() - start).as("calls").isGreaterThanOrEqualTo(WINDOW);
			assertThat(Set.copyOf(all.subList(all.size() - WINDOW, all.size()))).containsExactlyInAnyOrder(labels);
		});
	}

	Set<String> distinctOutcomes() {
		return new HashSet<>(outcomes());
	}

	@Override
	public void close() {
		this.executor.shutdownNow();
	}

}
