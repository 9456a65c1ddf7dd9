package io.macula.gossip.integration.application;

import java.io.FileInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.NodeName;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cloud.GossipReactiveDiscoveryClient;
import io.macula.gossip.cloud.ServiceCatalog;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.blockhound.BlockHound;
import reactor.blockhound.BlockingOperationError;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.util.FileCopyUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the API does not block a Reactor thread. BlockHound detects blocking calls,
 * and needs a JVM of its own.
 */
@Tag("slow")
class NonBlockingIT {

	@Test
	void messagingEvictionAndDiscoveryCallsShouldNotBlockAReactorThread() {
		ChildProcess.Result result = ChildProcess
			.run(ChildProcess.java("-XX:+AllowRedefinitionToAddDeleteMethods", Program.class.getName()));
		assertThat(result.output()).contains("Blocked: [control]");
	}

	@ClusterEvent("quoted")
	record Quote(String symbol, Instant at) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	public static class Program {

		private static final Set<String> blocked = new ConcurrentSkipListSet<>();

		private static volatile String current = "";

		public static void main(String[] arguments) {
			BlockHound.install((builder) -> builder.blockingMethodCallback((method) -> {
				// A brief wait for a lock does not count as blocking
				if (!waitsForALock() && blocked.add(current)) {
					new BlockingOperationError(method).printStackTrace();
				}
			}));
			try (Cluster cluster = new Cluster()) {
				String[] properties = { "macula.gossip.cache.names=prices,rates",
						"macula.gossip.cache.direct-evictions=true", "macula.gossip.discovery.port=8080" };
				ApplicationContext here = cluster.start("orders", Program.class, properties);
				NodeName there = Cluster.name(cluster.start("orders", Program.class, properties));
				GossipClusterService service = here.getBean(GossipClusterService.class);
				Quote quote = new Quote("a", Instant.EPOCH);
				run("publish", () -> here.getBean(ClusterEventPublisher.class).publish(quote));
				run("send", () -> service.getMessenger().send(there, "quotes", quote));
				run("call", () -> service.getMessenger().call(there, "quotes", quote, Quote.class));
				run("local call",
						() -> service.getMessenger().call(service.getNodeName(), "quotes", quote, Quote.class));
				run("annotation", Executors.callable(() -> here.getBean(Program.class).evict(quote)));
				run("direct eviction", () -> here.getBean(CacheManager.class).getCache("prices").evictIfPresent(quote));
				run("ClusterCaches", Executors.callable(() -> here.getBean(ClusterCaches.class).clear("prices")));
				run("eviction during a load", () -> evictDuringLoad(here.getBean(Program.class)));
				run("members", () -> List.of(service.getNodes(), service.getTrustedNodes(), service.getConnected()));
				run("look-up", () -> here.getBean(DiscoveryClient.class).getInstances("orders").get(0));
				run("reactive look-up",
						() -> new GossipReactiveDiscoveryClient(here.getBean(ServiceCatalog.class), 0,
								here.getBeanProvider(ReactiveDiscoveryClient.class))
							.getInstances("orders")
							.last()
							.toFuture());
				run("control", () -> FileCopyUtils.copyToByteArray(new FileInputStream("pom.xml")));
			}
			System.out.println("Blocked: " + blocked);
			System.exit(0);
		}

		/**
		 * Load a cache entry while it is being evicted. For a method that returns a
		 * {@code Mono}, the entry is evicted twice: by Spring when the method is called,
		 * and later by the starter. The load starts between the two evictions.
		 */
		private static CompletableFuture<?> evictDuringLoad(Program program) {
			String currency = String.valueOf(System.nanoTime());
			Mono<Void> eviction = program.evictRate(currency);
			program.rate(currency).subscribe();
			return eviction.toFuture();
		}

		private static boolean waitsForALock() {
			return StackWalker.getInstance()
				.walk((frames) -> frames
					.anyMatch((frame) -> frame.getClassName().equals(ReentrantLock.class.getName())));
		}

		private static void run(String name, Callable<?> operation) {
			current = name;
			for (int i = 0; i < 20; i++) {
				if (Mono.fromCallable(operation)
					.subscribeOn(Schedulers.parallel())
					.block() instanceof CompletableFuture<?> future) {
					future.join();
				}
			}
		}

		@GossipHandler("quotes")
		Quote quote(Quote quote) {
			return quote;
		}

		@EventListener
		void quoted(Quote quote) {
		}

		@Bean
		static CacheManagerCustomizer<CaffeineCacheManager> asynchronousRates() {
			return (manager) -> manager.registerCustomCache("rates", Caffeine.newBuilder().buildAsync());
		}

		@Cacheable(cacheNames = "rates", sync = true)
		Mono<Long> rate(String currency) {
			return Mono.delay(Duration.ofMillis(200), Schedulers.single());
		}

		@CacheEvict(cacheNames = "rates", beforeInvocation = true)
		Mono<Void> evictRate(String currency) {
			return Mono.empty();
		}

		@CacheEvict("prices")
		void evict(Quote quote) {
		}

	}

}
