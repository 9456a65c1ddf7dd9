package io.macula.gossip.benchmarks.comparison.discovery;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/**
 * Calls {@code http://orders/} every 10 ms, without retries, until standard input ends.
 * It reports {@code first PORT} when it first routes a request to an instance. It answers
 * the commands {@code total}, {@code failed} and {@code last PORT}. Thread-safe.
 */
@EnableAutoConfiguration
public class Caller {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	/** Fifteen minutes of load. */
	private static final int MAX_REQUESTS = 90_000;

	/** Time of the last routed request, by port. */
	private final Map<Integer, Long> lastRouted = new ConcurrentHashMap<>();

	private final AtomicLong total = new AtomicLong();

	private final AtomicLong failed = new AtomicLong();

	// Not an autowire candidate, or Eureka's client would use it to call the registry
	@Bean(autowireCandidate = false)
	@LoadBalanced
	RestClient.Builder ordersClient() {
		// Explicit, because the default HTTP client depends on the class path. On two
		// cores, java.net.http also takes too much CPU from the starting instances.
		SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
		requests.setConnectTimeout(TIMEOUT);
		requests.setReadTimeout(TIMEOUT);
		return RestClient.builder().requestFactory((uri, method) -> {
			if (this.lastRouted.put(uri.getPort(), System.nanoTime()) == null) {
				NodeProgram.say("first " + uri.getPort());
			}
			return requests.createRequest(uri, method);
		});
	}

	private void startLoad(RestClient client) {
		// A pool, so that a slow response does not delay the next request
		Executor senders = Executors.newFixedThreadPool(64);
		AtomicLong started = new AtomicLong();
		Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(() -> {
			if (started.incrementAndGet() > MAX_REQUESTS) {
				System.exit(1);
			}
			senders.execute(() -> call(client));
		}, 0, 10, TimeUnit.MILLISECONDS);
	}

	private void call(RestClient client) {
		try {
			// POST, because HttpURLConnection repeats a GET on a closed connection
			client.post().uri("http://orders/").retrieve().body(String.class);
		}
		catch (RuntimeException ex) {
			this.failed.incrementAndGet();
		}
		this.total.incrementAndGet();
	}

	private long answer(String[] command) {
		return switch (command[0]) {
			case "total" -> this.total.get();
			case "failed" -> this.failed.get();
			case "last" -> this.lastRouted.getOrDefault(Integer.valueOf(command[1]), 0L);
			default -> throw new IllegalArgumentException("Unknown command " + command[0]);
		};
	}

	/**
	 * Run the caller.
	 * @param args see {@link Place}
	 * @throws IOException if standard input fails
	 */
	public static void main(String[] args) throws IOException {
		System.setProperty("sun.net.http.retryPost", "false");
		ApplicationContext context = SpringApplication.run(Caller.class, "--spring.application.name=caller",
				"--server.port=" + Place.of(args).port(), "--spring.cloud.loadbalancer.retry.enabled=false");
		Caller caller = context.getBean(Caller.class);
		caller.startLoad(context.getBean("ordersClient", RestClient.Builder.class).build());
		NodeProgram.say("ready");
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			String[] command = line.split(" ");
			NodeProgram.say(command[0] + " " + caller.answer(command));
		}
		System.exit(0);
	}

}
