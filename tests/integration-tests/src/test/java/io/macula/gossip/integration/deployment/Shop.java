package io.macula.gossip.integration.deployment;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ClusterEventsMissedEvent;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * An application that uses all of the starter's features. It calls its own instances,
 * caches rows of a shared database, publishes events and runs jobs. It reports what
 * happens in lines that start with {@code > }. The times in these lines come from the
 * machine's monotonic clock.
 */
@EnableAutoConfiguration
@EnableCaching(order = 0)
@EnableScheduling
@Import({ Shop.Prices.class, Shop.Traffic.class })
@RestController
public class Shop {

	static final int ITEMS = 20;

	/**
	 * The duration of a slow export job. It is longer than the 20 s timeout of a leader
	 * handover.
	 */
	static final Duration LONG_RUN = Duration.ofSeconds(25);

	private static final AtomicBoolean slow = new AtomicBoolean();

	public static void main(String[] arguments) {
		ApplicationContext context = SpringApplication.run(Shop.class, arguments);
		print("started " + context.getBean(GossipClusterService.class).getNodeName());
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
			.forEach((command) -> print("= " + execute(context, command)));
	}

	private static Object execute(ApplicationContext context, String command) {
		Prices prices = context.getBean(Prices.class);
		return switch (command) {
			case "ready" -> context.getBean(DiscoveryClient.class).getInstances("shop").size();
			case "leader" -> context.getBean(Leadership.class).getLeader().map(NodeName::value).orElse("none");
			case "slow" -> slow.compareAndSet(false, true);
			case "quiet" -> context.getBean(Traffic.class).setWriting(false);
			case "write" -> context.getBean(Traffic.class).setWriting(true);
			case "publish" -> context.getBean(Traffic.class).publish();
			case "stale" -> IntStream.range(0, ITEMS).filter((item) -> prices.get(item) != prices.load(item)).count();
			default -> throw new IllegalArgumentException(command);
		};
	}

	static void print(String line) {
		System.out.println("> " + line);
	}

	@Bean
	@LoadBalanced
	static RestClient.Builder restClientBuilder() {
		SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
		requests.setConnectTimeout(Duration.ofSeconds(5));
		requests.setReadTimeout(Duration.ofSeconds(5));
		return RestClient.builder().requestFactory(requests);
	}

	@GetMapping("/hello")
	String hello() {
		return "hello";
	}

	@LeaderOnly
	@Scheduled(cron = "* * * * * *")
	void job() {
		print("job-begin " + System.nanoTime() + " " + Instant.now().plusMillis(20).getEpochSecond());
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
		print("job-end " + System.nanoTime());
	}

	/**
	 * Print a {@code tick} line every second. If the line for a second is missing,
	 * Spring's scheduler was too busy to run jobs. The test then does not expect the
	 * starter to log a missed job execution for that second.
	 */
	@Scheduled(cron = "* * * * * *")
	void tick() {
		print("tick " + Instant.now().plusMillis(20).getEpochSecond());
	}

	@LeaderOnly
	@Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
	void daily() {
		print("daily " + System.nanoTime());
	}

	@LeaderOnly
	@EventListener
	void migrate(ApplicationReadyEvent event) {
		print("migrated " + event.getApplicationContext().getEnvironment().getProperty("spring.application.version"));
	}

	@LeaderOnly
	@Scheduled(fixedDelay = 200)
	void export() {
		print("export-begin " + System.nanoTime());
		if (slow.getAndSet(false)) {
			print("export-slow " + System.nanoTime());
			long end = System.nanoTime() + LONG_RUN.toNanos();
			while (end - System.nanoTime() > 0) {
				LockSupport.parkNanos(end - System.nanoTime());
			}
		}
		print("export-end " + System.nanoTime());
	}

	@EventListener
	void changed(ClusterEventEnvelope<PriceChanged> event) {
		print("received " + event.getSender() + " " + event.getPayload().number());
	}

	@LeaderOnly
	@EventListener
	void release(NodeDownEvent event) {
		print("released " + event.getNode().name());
	}

	@EventListener
	void missed(ClusterEventsMissedEvent event) {
		print((event.isExact() ? "missed " : "uncounted ") + event.getSender() + " " + event.getCount());
	}

	@ClusterEvent("price-changed")
	record PriceChanged(long number) {
	}

	static class Prices {

		private final JdbcTemplate database;

		private final ClusterEventPublisher events;

		Prices(JdbcTemplate database, ClusterEventPublisher events) {
			this.database = database;
			this.events = events;
		}

		@Cacheable(cacheNames = "prices", sync = true)
		int get(int item) {
			return load(item);
		}

		int load(int item) {
			return this.database.queryForObject("select count(*) from price_change where item = ?", Integer.class,
					item);
		}

		@Transactional
		@CacheEvict(cacheNames = "prices", key = "#item")
		void change(int item, long number) {
			this.database.update("insert into price_change values (?)", item);
			this.events.publishAfterCommit(new PriceChanged(number));
		}

	}

	static class Traffic {

		private final Prices prices;

		private final RestClient client;

		private boolean writing = true;

		private long published;

		private volatile boolean ready;

		Traffic(Prices prices, RestClient.Builder client) {
			this.prices = prices;
			this.client = client.build();
		}

		@EventListener(ApplicationReadyEvent.class)
		void ready() {
			this.ready = true;
		}

		synchronized boolean setWriting(boolean writing) {
			this.writing = writing;
			return writing;
		}

		@Scheduled(fixedDelay = 100)
		synchronized void write() {
			if (this.writing) {
				publish();
			}
		}

		synchronized long publish() {
			this.prices.change(ThreadLocalRandom.current().nextInt(ITEMS), this.published + 1);
			print("published " + ++this.published);
			return this.published;
		}

		@Scheduled(fixedDelay = 50)
		void read() {
			IntStream.range(0, ITEMS).forEach(this.prices::get);
		}

		@Scheduled(fixedDelay = 50, initialDelay = 1000)
		void call() {
			if (!this.ready) {
				return;
			}
			try {
				this.client.get().uri("http://shop/hello").retrieve().body(String.class);
				print("request " + System.nanoTime());
			}
			catch (RuntimeException ex) {
				print("request-failed " + System.nanoTime() + " " + ex);
			}
		}

	}

}
