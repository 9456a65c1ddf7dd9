package io.macula.gossip.contract.givingup;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.testing.Garbage;
import io.macula.gossip.testing.GivingUp;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the results of cached methods that a caller gives up, and the caches that a
 * manager drops. The starter keeps nothing of them, and evictions still arrive.
 */
@Tag("slow")
class CacheGivingUpContractIT {

	private static final Cluster cluster = Cluster.inMemory();

	/** Has no wrapped cache managers. */
	private static ApplicationContext plain;

	private static ApplicationContext direct;

	private final Garbage garbage = new Garbage();

	@BeforeAll
	static void start() {
		plain = cluster.start(Shop.class, cluster::control, "macula.gossip.cache.names=*",
				"macula.gossip.cache.direct-evictions=false");
		direct = cluster.start(Shop.class, cluster::control, "macula.gossip.cache.names=*",
				"macula.gossip.cache.direct-evictions=true");
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	static Stream<Arguments> results() {
		return Stream.of(Method.values())
			.flatMap((method) -> Stream.of(GivingUp.values()).map((way) -> Arguments.of(method, way)));
	}

	@ParameterizedTest
	@MethodSource("results")
	void resultShouldBeReleasedWithItsKey(Method method, GivingUp way) {
		Prices prices = plain.getBean(Prices.class);
		CompletableFuture<String> load = prices.beginLoads();
		Results.giveUp(way, method.call.apply(prices, this.garbage.add(new Sku("book"))));
		load.complete("old");
		clearOnOthers(direct, "prices");
		prices.beginLoads().complete("new");
		assertThat(Results.valueOf(method.call.apply(prices, new Sku("book")))).isEqualTo("new");
		clearOnOthers(direct, "prices");
		this.garbage.assertCollected();
	}

	@ParameterizedTest
	@EnumSource
	void directLoadShouldBeReleasedWithItsKey(GivingUp way) {
		Cache prices = direct.getBean(CacheManager.class).getCache("prices");
		CompletableFuture<String> load = new CompletableFuture<>();
		Results.giveUp(way, prices.retrieve(this.garbage.add(new Sku("book")), load::copy));
		load.complete("old");
		clearOnOthers(plain, "prices");
		this.garbage.assertCollected();
	}

	@ParameterizedTest
	@EnumSource
	void flushShouldBeReleasedWhileAnInstanceIsStuck(GivingUp way) {
		Prices prices = plain.getBean(Prices.class);
		CompletableFuture<String> load = prices.beginLoads();
		CompletableFuture<Void> began = new CompletableFuture<>();
		CompletableFuture<String> read = CompletableFuture.supplyAsync(() -> prices.blocking(new Sku("ink"), began),
				(task) -> new Thread(task).start());
		assertThat(began).succeedsWithin(Results.TIMEOUT);
		ClusterCaches caches = direct.getBean(ClusterCaches.class);
		caches.evict("prices", new Sku("ink"));
		Results.giveUp(way, this.garbage.add(caches.flush()));
		this.garbage.assertCollected();
		load.complete("old");
		assertThat(read).succeedsWithin(Results.TIMEOUT);
		cluster.settle();
		assertThat(caches.flush()).succeedsWithin(Results.TIMEOUT).isEqualTo(List.of());
	}

	@ParameterizedTest
	@EnumSource
	void evictionShouldReachALoadThatItsCallerHasGivenUp(GivingUp way) {
		Prices prices = plain.getBean(Prices.class);
		CompletableFuture<String> load = prices.beginLoads();
		Results.giveUp(way, prices.syncMono(new Sku("pen")));
		direct.getBean(ClusterCaches.class).evict("prices", new Sku("pen"));
		cluster.settle();
		load.complete("old");
		cluster.settle();
		prices.beginLoads().complete("new");
		assertThat(Results.valueOf(prices.syncMono(new Sku("pen")))).isEqualTo("new");
		clearOnOthers(direct, "prices");
	}

	static Stream<Arguments> drops() {
		return Stream.of(Drop.values())
			.flatMap((drop) -> Stream.of(Arguments.of(drop, false), Arguments.of(drop, true)));
	}

	@ParameterizedTest
	@MethodSource("drops")
	void droppedCacheShouldBeReleasedAndItsSuccessorEvicted(Drop drop, boolean directEvictions) {
		ApplicationContext owner = directEvictions ? direct : plain;
		Reports reports = owner.getBean(Reports.class);
		CaffeineCacheManager manager = owner.getBean(Shop.class).reports;
		for (int i = 0; i < 3; i++) {
			this.garbage.add(reports.transactionAware("a", new StringBuilder("old")));
			drop.action.accept(manager);
		}
		this.garbage.assertCollected();
		assertThat(reports.transactionAware("a", "old")).isEqualTo("old");
		System.gc();
		clearOnOthers(directEvictions ? plain : direct, "reports");
		assertThat(reports.transactionAware("a", "new")).isEqualTo("new");
		drop.action.accept(manager);
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "false, true", "true, false", "true, true" })
	void cacheThatOnlyTheStarterHoldsShouldGetItsEvictions(boolean directEvictions, boolean onePerRequest) {
		Reports reports = (directEvictions ? direct : plain).getBean(Reports.class);
		String name = onePerRequest ? "per-request" : "per-call";
		BiFunction<String, Object, Object> read = onePerRequest ? reports::withAnObjectPerRequest
				: reports::withAnObjectPerCall;
		TenantManager.request(name, onePerRequest, () -> read.apply("a", "old"));
		System.gc();
		clearOnOthers(directEvictions ? plain : direct, name);
		TenantManager.request(name, onePerRequest, () -> assertThat(read.apply("a", "new")).isEqualTo("new"));
		clearOnOthers(directEvictions ? plain : direct, name);
	}

	@Test
	void cacheThatAPlainManagerDropsShouldBeReleased() {
		this.garbage.add(plain.getBean(Reports.class).undecorated("a", new StringBuilder("old")));
		plain.getBean(CaffeineCacheManager.class).removeCache("undecorated");
		this.garbage.assertCollected();
	}

	private static void clearOnOthers(ApplicationContext sender, String cache) {
		sender.getBean(ClusterCaches.class).clear(cache);
		cluster.settle();
	}

	enum Method {

		SYNC_MONO(Prices::syncMono), SYNC_FLUX(Prices::syncFlux), SYNC_FUTURE(Prices::syncFuture), MONO(Prices::mono),
		PUT(Prices::put), EVICT(Prices::evict);

		private final BiFunction<Prices, Sku, Object> call;

		Method(BiFunction<Prices, Sku, Object> call) {
			this.call = call;
		}

	}

	enum Drop {

		REMOVE_CACHE((manager) -> manager.removeCache("reports")),

		NEW_SPECIFICATION((manager) -> manager.setCacheSpecification("maximumSize=100"));

		private final Consumer<CaffeineCacheManager> action;

		Drop(Consumer<CaffeineCacheManager> action) {
			this.action = action;
		}

	}

	record Sku(String name) {
	}

	static class Prices {

		private volatile CompletableFuture<String> load;

		CompletableFuture<String> beginLoads() {
			this.load = new CompletableFuture<>();
			return this.load;
		}

		@Cacheable(cacheNames = "prices", sync = true)
		Mono<String> syncMono(Sku sku) {
			return load();
		}

		@Cacheable(cacheNames = "prices", sync = true)
		Flux<String> syncFlux(Sku sku) {
			return load().flux();
		}

		@Cacheable(cacheNames = "prices", sync = true)
		CompletableFuture<String> syncFuture(Sku sku) {
			return this.load.copy();
		}

		@Cacheable(cacheNames = "prices", key = "#p0", sync = true)
		String blocking(Sku sku, CompletableFuture<Void> began) {
			began.complete(null);
			return this.load.join();
		}

		@Cacheable("prices")
		Mono<String> mono(Sku sku) {
			return load();
		}

		@CachePut("prices")
		Mono<String> put(Sku sku) {
			return load();
		}

		@CacheEvict("prices")
		Flux<String> evict(Sku sku) {
			return load().flux();
		}

		private Mono<String> load() {
			return Mono.fromFuture(this.load.copy());
		}

	}

	static class Reports {

		@Cacheable(cacheNames = "reports", cacheManager = "transactionAware", key = "#p0")
		Object transactionAware(String key, Object value) {
			return value;
		}

		@Cacheable(cacheNames = "undecorated", key = "#p0")
		Object undecorated(String key, Object value) {
			return value;
		}

		@Cacheable(cacheNames = "per-call", cacheManager = "tenants", key = "#p0")
		Object withAnObjectPerCall(String key, Object value) {
			return value;
		}

		@Cacheable(cacheNames = "per-request", cacheManager = "tenants", key = "#p0")
		Object withAnObjectPerRequest(String key, Object value) {
			return value;
		}

	}

	/**
	 * Shows a cache only during a request, and holds only its store beyond that.
	 */
	static class TenantManager implements CacheManager {

		private static final ThreadLocal<Request> current = new ThreadLocal<>();

		private final Map<String, ConcurrentMap<Object, Object>> stores = new ConcurrentHashMap<>();

		/**
		 * Run a request, which gets one {@code Cache} object, or a new one for each call.
		 */
		static void request(String cache, boolean onePerRequest, Runnable work) {
			current.set(new Request(cache, onePerRequest, new HashMap<>()));
			try {
				work.run();
			}
			finally {
				current.remove();
			}
		}

		@Override
		public Cache getCache(String requested) {
			Request request = current.get();
			if (request == null) {
				return null;
			}
			Cache created = new ConcurrentMapCache(request.cache(),
					this.stores.computeIfAbsent(request.cache(), (name) -> new ConcurrentHashMap<>()), true);
			return request.onePerRequest() ? request.caches().computeIfAbsent(requested, (name) -> created) : created;
		}

		@Override
		public Collection<String> getCacheNames() {
			return (current.get() != null) ? List.of(current.get().cache()) : List.of();
		}

		private record Request(String cache, boolean onePerRequest, Map<String, Cache> caches) {
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import({ Prices.class, Reports.class })
	static class Shop {

		final CaffeineCacheManager reports = new CaffeineCacheManager();

		@Bean
		@Primary
		CaffeineCacheManager asynchronous() {
			CaffeineCacheManager manager = new CaffeineCacheManager();
			manager.setAsyncCacheMode(true);
			return manager;
		}

		@Bean
		CacheManager transactionAware() {
			return new TransactionAwareCacheManagerProxy(this.reports);
		}

		@Bean
		CacheManager tenants() {
			return new TransactionAwareCacheManagerProxy(new TenantManager());
		}

	}

}
