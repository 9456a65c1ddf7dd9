package io.macula.gossip.benchmarks.comparison.integrations;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventPublisher;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.util.Assert;

/**
 * Measures how long another instance takes to apply an eviction, and to get the event
 * that follows one.
 */
@EnableAutoConfiguration
public class EvictionNode {

	private final BlockingQueue<Long> latencies = new LinkedBlockingQueue<>();

	private final ApplicationContext context;

	EvictionNode(ApplicationContext context) {
		this.context = context;
	}

	/**
	 * Run a node. It answers {@code fill <key> <entries>}, and
	 * {@code measure <key> <milliseconds>} with two medians in nanoseconds.
	 * @param args the index and port, which are unused
	 * @throws IOException if standard input fails
	 * @throws InterruptedException if a wait for an event is interrupted
	 */
	public static void main(String[] args) throws IOException, InterruptedException {
		ApplicationContext context = Applications.start(EvictionNode.class, "macula.gossip.cache.names=prices");
		while (context.getBean(GossipClusterService.class).getTrustedNodes().size() < 2) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
		}
		EvictionNode node = context.getBean(EvictionNode.class);
		NodeProgram.say("ready");
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			String[] words = line.split(" ");
			int number = Integer.parseInt(words[2]);
			NodeProgram.say(words[0] + " "
					+ (words[0].equals("fill") ? node.fill(words[1], number) : node.measure(words[1], number)));
		}
		System.exit(0);
	}

	private String fill(String kind, int entries) {
		Cache prices = this.context.getBean(CacheManager.class).getCache("prices");
		Assert.state(prices != null, "There is no cache");
		prices.clear();
		IntStream.range(0, entries).forEach((index) -> prices.put(key(kind, index), index));
		return "done";
	}

	/**
	 * Each round evicts one key, so the other entries stay.
	 */
	private String measure(String kind, int millis) throws InterruptedException {
		ClusterCaches caches = this.context.getBean(ClusterCaches.class);
		List<Long> flushes = new ArrayList<>();
		List<Long> events = new ArrayList<>();
		long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
		while (end - System.nanoTime() > 0) {
			long start = pause();
			caches.evict("prices", key(kind, 0));
			Assert.state(caches.flush().join().isEmpty(), "An instance is behind");
			flushes.add(System.nanoTime() - start);
			start = pause();
			caches.evict("prices", key(kind, 0));
			this.context.getBean(ClusterEventPublisher.class).publish(new Changed(start));
			events.add(this.latencies.take());
		}
		return median(flushes) + " " + median(events);
	}

	private static long pause() {
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
		return System.nanoTime();
	}

	private static long median(List<Long> values) {
		Collections.sort(values);
		return values.get(values.size() / 2);
	}

	private static Object key(String kind, int index) {
		return kind.equals("record") ? new Sku("shop", index) : "sku-" + index;
	}

	@EventListener
	void changed(ClusterEventEnvelope<Changed> event) {
		if (!event.isLocal()) {
			this.context.getBean(ClusterEventPublisher.class)
				.publish(new Seen(System.nanoTime() - event.getPayload().at()));
		}
	}

	@EventListener
	void seen(ClusterEventEnvelope<Seen> event) {
		if (!event.isLocal()) {
			this.latencies.add(event.getPayload().latency());
		}
	}

	@Bean
	static CacheManager cacheManager() {
		return new CaffeineCacheManager();
	}

	record Sku(String shop, int number) {
	}

	@ClusterEvent("changed")
	record Changed(long at) {
	}

	@ClusterEvent("seen")
	record Seen(long latency) {
	}

}
