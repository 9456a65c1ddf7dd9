package io.macula.gossip.benchmarks.comparison.integrations;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import io.macula.gossip.benchmarks.comparison.NodeProgram;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.Assert;

/**
 * Measures the hits of a {@code @Cacheable} method on one thread.
 */
@EnableAutoConfiguration
@EnableCaching
@Import(CacheNode.Prices.class)
public class CacheNode {

	private static final List<String> KEYS = IntStream.range(0, 1000).mapToObj((sku) -> "sku-" + sku).toList();

	/**
	 * Run a node. It answers {@code hits <milliseconds>} with the CPU time, the elapsed
	 * time and the bytes of one hit.
	 * @param args the index and port, which are unused; {@code plain}, {@code ours} or
	 * {@code redis}; and the value of {@code sync}
	 * @throws IOException if standard input fails
	 */
	public static void main(String[] args) throws IOException {
		Prices prices = Applications
			.start(CacheNode.class, "system=" + args[2], "macula.gossip.cache.names=prices",
					"macula.gossip.enabled=" + args[2].equals("ours"))
			.getBean(Prices.class);
		UnaryOperator<String> method = Boolean.parseBoolean(args[3]) ? prices::getSynchronized : prices::get;
		NodeProgram.say("ready");
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			NodeProgram.say("hits " + measure(method, Duration.ofMillis(Long.parseLong(line.split(" ")[1]))));
		}
		System.exit(0);
	}

	private static String measure(UnaryOperator<String> method, Duration duration) {
		ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
		long bytes = threads.getCurrentThreadAllocatedBytes();
		long cpu = threads.getCurrentThreadCpuTime();
		long start = System.nanoTime();
		double hits = 0;
		while (System.nanoTime() - start < duration.toNanos()) {
			KEYS.forEach((key) -> Assert.state(key.equals(method.apply(key)), "The cache returned another value"));
			hits += KEYS.size();
		}
		return (threads.getCurrentThreadCpuTime() - cpu) / hits + " " + (System.nanoTime() - start) / hits + " "
				+ (threads.getCurrentThreadAllocatedBytes() - bytes) / hits;
	}

	@Bean
	CacheManager cacheManager(Environment environment) {
		if (environment.getRequiredProperty("system").equals("redis")) {
			LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", 6379);
			connections.start();
			return RedisCacheManager.create(connections);
		}
		return new CaffeineCacheManager();
	}

	static class Prices {

		@Cacheable("prices")
		public String get(String sku) {
			return sku;
		}

		@Cacheable(cacheNames = "prices", sync = true)
		public String getSynchronized(String sku) {
			return sku;
		}

	}

}
