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
 * Calls the {@code orders} service from four threads, with 10 ms between the calls of
 * each thread. For each call, it records either the label of the responding instance or
 * the failure.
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
	 * Wait until the latest 100 calls were answered by exactly the instances with the
	 * given labels. Calls recorded before this method was invoked do not count.
	 */
	void awaitAnswersOnlyFrom(String... labels) {
		int start = outcomes().size();
		Awaitility.await().atMost(1, TimeUnit.MINUTES).untilAsserted(() -> {
			List<String> all = outcomes();
			assertThat(all.size() - start).as("number of HTTP calls made since the wait began")
				.isGreaterThanOrEqualTo(WINDOW);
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
