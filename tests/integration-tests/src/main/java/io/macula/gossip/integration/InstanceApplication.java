package io.macula.gossip.integration;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import com.hazelcast.core.HazelcastInstance;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ClusterEventsMissedEvent;
import io.macula.gossip.feature.WarningSource;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.service.diagnostics.ClusterHealth;
import io.macula.gossip.support.ServiceInternals;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * An application that executes commands from standard input. It reports what happens in
 * lines that start with {@code > }, and stops when the input ends.
 */
@EnableAutoConfiguration
@EnableCaching
@EnableScheduling
@Import({ InstanceApplication.Prices.class, InstanceApplication.Job.class })
public class InstanceApplication {

	private final Semaphore release = new Semaphore(0);

	private final AtomicLong received = new AtomicLong();

	private volatile boolean blocking;

	private volatile boolean exitWhenRevoked;

	public static void main(String[] arguments) {
		try (ConfigurableApplicationContext context = SpringApplication.run(InstanceApplication.class, arguments)) {
			print("started " + context.getBean(GossipClusterService.class).getNodeName());
			InstanceApplication application = context.getBean(InstanceApplication.class);
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
				.forEach((line) -> print("= " + application.execute(context, line.split(" "))));
		}
	}

	private Object execute(ApplicationContext context, String[] words) {
		return switch (words[0]) {
			case "members" -> context.getBean(GossipClusterService.class).getTrustedNodes().size();
			case "connected" -> context.getBean(GossipClusterService.class).getConnected().size();
			case "publish" ->
				context.getBean(ClusterEventPublisher.class).publish(new Note(words[1])).join().unreachable();
			case "flood" -> flood(context.getBean(ClusterEventPublisher.class), Integer.parseInt(words[1]));
			case "health" -> new ClusterHealth(context.getBean(GossipClusterService.class), 0).check();
			case "warnings" -> context.getBeanProvider(WarningSource.class)
				.stream()
				.flatMap((source) -> source.warnings(context.getBean(GossipClusterService.class)).stream())
				.toList();
			case "yield-and-exit" -> yieldAndExit(context.getBean(Leadership.class));
			case "refuse-traffic" -> refuseTraffic(context);
			case "stop-leadership" -> stop((Lifecycle) context.getBean(Leadership.class));
			case "exit-in-job" -> exitInJob(context.getBean(Job.class));
			case "chatter" -> chatter(context.getBean(GossipClusterService.class));
			case "block" -> block();
			case "release" -> release();
			case "flooded" -> this.received.get();
			case "price" -> context.getBean(Prices.class).get(words[1]);
			case "evict" -> context.getBean(Prices.class).evict(words[1]);
			case "leader" -> context.getBean(Leadership.class).getLeader().map(NodeName::value).orElse("none");
			case "knows-port-of-leader" -> knowsPortOfLeader(context);
			case "hazelcast" -> context.getBean(HazelcastInstance.class).getCluster().getMembers().size();
			case "put" ->
				String.valueOf(context.getBean(HazelcastInstance.class).getMap("shared").put(words[1], words[2]));
			case "get" -> String.valueOf(context.getBean(HazelcastInstance.class).getMap("shared").get(words[1]));
			default -> throw new IllegalArgumentException(words[0]);
		};
	}

	/**
	 * Publish events of 10 KB, and return how many did not reach every node.
	 */
	private long flood(ClusterEventPublisher events, int count) {
		Filler filler = new Filler("x".repeat(10_000));
		return IntStream.range(0, count).filter((i) -> !events.publish(filler).join().unreachable().isEmpty()).count();
	}

	/**
	 * Send each other node 100 messages a second from now on.
	 */
	private boolean chatter(GossipClusterService cluster) {
		cluster.getMessenger().register("chatter", (message) -> null);
		Thread thread = new Thread(() -> {
			while (true) {
				cluster.getConnected().forEach((node) -> cluster.getMessenger().send(node, "chatter", "hello"));
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
			}
		});
		thread.setDaemon(true);
		thread.start();
		return true;
	}

	@EventListener
	void down(NodeDownEvent event) {
		print("down " + event.isGraceful());
	}

	private static boolean refuseTraffic(ApplicationContext context) {
		AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
		return true;
	}

	private static boolean stop(Lifecycle bean) {
		bean.stop();
		return true;
	}

	private boolean yieldAndExit(Leadership leadership) {
		this.exitWhenRevoked = true;
		leadership.yield();
		return true;
	}

	/**
	 * Return whether this instance is connected to the leader and knows the leader's TCP
	 * port. The port is checked indirectly: {@code awaitRefusal} returns a completed
	 * future if the port is unknown. A future that can still be cancelled therefore means
	 * that the port is known.
	 */
	private static boolean knowsPortOfLeader(ApplicationContext context) {
		GossipClusterService cluster = context.getBean(GossipClusterService.class);
		return context.getBean(Leadership.class)
			.getLeader()
			.filter(cluster.getConnected()::contains)
			.map((leader) -> ServiceInternals.of(cluster).awaitRefusal(leader, Duration.ofSeconds(1)))
			.map((check) -> check.cancel(false))
			.orElse(false);
	}

	@EventListener(LeadershipRevokedEvent.class)
	void revoked() {
		if (this.exitWhenRevoked) {
			System.exit(0);
		}
	}

	private boolean exitInJob(Job job) {
		job.exit();
		return true;
	}

	private boolean block() {
		this.blocking = true;
		return true;
	}

	private boolean release() {
		this.blocking = false;
		this.release.release();
		return true;
	}

	@EventListener
	void note(Note note) {
		print("note " + note.text());
	}

	@EventListener(Filler.class)
	void filler() {
		if (this.blocking) {
			this.release.acquireUninterruptibly();
		}
		this.received.incrementAndGet();
	}

	@EventListener
	void missed(ClusterEventsMissedEvent event) {
		print("missed " + event.getCount());
	}

	static void print(String line) {
		System.out.println("> " + line);
	}

	@ClusterEvent("note")
	record Note(String text) {
	}

	@ClusterEvent("filler")
	record Filler(String text) {
	}

	/**
	 * Returns a new number for each cache miss, so a test can see whether a value was
	 * cached.
	 */
	static class Prices {

		private final AtomicInteger loads = new AtomicInteger();

		@Cacheable("prices")
		int get(String symbol) {
			return this.loads.incrementAndGet();
		}

		@CacheEvict("prices")
		boolean evict(String symbol) {
			return true;
		}

	}

	/**
	 * A leader-only job that prints when each execution starts and ends, in nanoseconds
	 * of the machine's monotonic clock.
	 */
	@ConditionalOnProperty("macula.gossip.leader.enabled")
	static class Job {

		@LeaderOnly
		@Scheduled(fixedDelay = 10)
		void run() {
			long start = System.nanoTime();
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
			print("job " + start + " " + System.nanoTime());
		}

		@LeaderOnly
		void exit() {
			System.exit(0);
		}

		@LeaderOnly
		@EventListener
		void release(NodeDownEvent event) {
			print("released " + event.getNode().name());
		}

	}

}
