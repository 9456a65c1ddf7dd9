package io.macula.gossip.contract.cache;

import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.cache.configuration.MutableConfiguration;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Broadcasts;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.testing.TestTransactions;
import lombok.RequiredArgsConstructor;
import lombok.experimental.Delegate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests the ways in which an application can set up and access its caches. In each,
 * evictions must reach the other instance, or the log must say why they cannot.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class CacheSetupContractIT {

	private static final String DIRECT = "macula.gossip.cache.direct-evictions=true";

	private static final String ALL = "macula.gossip.cache.names=*";

	private static final String PRICES = "macula.gossip.cache.names=prices";

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.cache.cache-names=prices", "spring.cache.type=caffeine",
			"spring.main.lazy-initialization=true", "spring.cache.type=none" })
	void directEvictionShouldBeSentByDefault(String property, CapturedOutput output) {
		ApplicationContext context = this.cluster.start(Users.class, this.cluster::control, ALL, property);
		prices(context).evict("a");
		assertThat(Broadcasts.evictionsSent(context)).isOne();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void directEvictionShouldStayLocalIfTheUserSaysSo(CapturedOutput output) {
		ApplicationContext context = this.cluster.start(Users.class, this.cluster::control, ALL,
				"macula.gossip.cache.direct-evictions=false");
		prices(context).evict("a");
		assertThat(Broadcasts.evictionsSent(context)).isZero();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void freshInstanceShouldClearTheCachesThatAnnotationsName() {
		ApplicationContext receiver = this.cluster.start(Annotated.class, this.cluster::control, ALL);
		prices(receiver).put("a", "old");
		CacheManager fresh = this.cluster.start(Annotated.class, this.cluster::control, ALL)
			.getBean(CacheManager.class);
		fresh.getCacheNames().forEach((name) -> fresh.getCache(name).clear());
		awaitEviction(receiver);
	}

	/**
	 * The manager keeps its decorator only weakly, as one for a request would.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void storeShouldGetItsEvictionsAfterTheApplicationsDecoratorIsCollected(boolean knownStore) {
		ConcurrentMap<Object, Object> store = knownStore ? new ConcurrentHashMap<>() : new ConcurrentSkipListMap<>();
		ApplicationContext sender = start(new ConcurrentMapCacheManager(), PRICES);
		ApplicationContext receiver = start(new WeakRouter(store), PRICES);
		prices(receiver).put("a", "old");
		System.gc();
		prices(sender).evict("a");
		this.cluster.settle();
		Awaitility.await().until(store::isEmpty);
	}

	@Test
	void evictionShouldReachAKeyWhoseClassesAnotherVersionHasRenamed() {
		ApplicationContext sender = start(new ConcurrentMapCacheManager(), PRICES);
		ApplicationContext receiver = start(new ConcurrentMapCacheManager(), PRICES);
		prices(receiver).put(new Article("a", Size.LARGE), "old");
		prices(receiver).put(new Article("b", Size.LARGE), "kept");
		prices(sender).evict(new Product("a", Format.LARGE));
		this.cluster.settle();
		Awaitility.await().until(() -> prices(receiver).get(new Article("a", Size.LARGE)) == null);
		assertThat(prices(receiver).get(new Article("b", Size.LARGE))).isNotNull();
	}

	static Stream<Named<UnaryOperator<CacheManager>>> outerManagers() {
		return Stream.of(Named.of("composite", CompositeCacheManager::new),
				Named.of("transaction-aware", TransactionAwareCacheManagerProxy::new),
				Named.of("decorating", (inner) -> managerOf(new Traced(inner.getCache("prices")))));
	}

	@ParameterizedTest
	@MethodSource("outerManagers")
	void whenCacheManagerBeansAreNestedShouldSendEachEvictionOnce(UnaryOperator<CacheManager> outer,
			CapturedOutput output) {
		Consumer<GenericApplicationContext> managers = (beans) -> {
			this.cluster.control(beans);
			beans.registerBean("prices", CacheManager.class,
					() -> outer.apply(beans.getBean("markers", CacheManager.class)), (bean) -> bean.setPrimary(true));
			beans.registerBean("markers", CacheManager.class, () -> new ConcurrentMapCacheManager("prices", "markers"));
		};
		String[] properties = { PRICES + ",markers", DIRECT, "management.endpoints.web.exposure.include=caches" };
		ApplicationContext sender = this.cluster.start(Changes.class, managers, properties);
		ApplicationContext receiver = this.cluster.start(Changes.class, managers, properties);
		for (Way way : Way.values()) {
			prices(receiver).get("a", () -> "old");
			long sent = Broadcasts.evictionsSent(sender);
			TestTransactions.commit(() -> way.evict(sender, prices(sender), "a"));
			assertThat(Broadcasts.evictionsSent(sender) - sent)
				.as("number of evictions sent for a single operation of type %s", way)
				.isOne();
			Changes.deliver(this.cluster, sender, receiver);
			assertThat(prices(receiver).get("a"))
				.as("the receiver drops its entry after the sender evicts it with %s", way)
				.isNull();
		}
		assertThat(Broadcasts.evictionsSent(receiver)).isZero();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void evictionDuringBeanCreationShouldBeSent() {
		ApplicationContext context = this.cluster.start(Users.class,
				(beans) -> beans.registerBean(InitializingBean.class, () -> () -> prices(beans).evict("a")), ALL,
				DIRECT);
		assertThat(Broadcasts.evictionsSent(context)).isOne();
	}

	@Test
	void evictionShouldBeSentWhenTheCacheManagerIsRefreshScoped(CapturedOutput output) {
		ApplicationContext context = this.cluster.start(Refreshable.class, this.cluster::control, ALL, DIRECT);
		prices(context).evict("a");
		assertThat(Broadcasts.evictionsSent(context)).isOne();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void removingACacheFromItsManagerShouldSendAnEviction() {
		ApplicationContext context = start(new CaffeineCacheManager("prices", "rates"), ALL, DIRECT);
		context.getBean(CaffeineCacheManager.class).removeCache("prices");
		assertThat(Broadcasts.evictionsSent(context)).isOne();
	}

	@Test
	void resetCachesShouldSendOneEvictionPerCache() {
		assumeThat(ClassUtils.hasMethod(CaffeineCacheManager.class, "resetCaches"))
			.as("this Spring version has CaffeineCacheManager.resetCaches()")
			.isTrue();
		ApplicationContext context = start(new CaffeineCacheManager("prices", "rates"), ALL, DIRECT);
		context.getBean(CaffeineCacheManager.class).resetCaches();
		assertThat(Broadcasts.evictionsSent(context)).isEqualTo(2);
	}

	@Test
	void applicationShouldStartEvenIfAConfiguredCacheCannotBeCreatedYet() {
		ApplicationContext context = this.cluster.start(Annotated.class, PRICES, DIRECT, "spring.cache.type=caffeine",
				"spring.cache.caffeine.spec=refreshAfterWrite=1m");
		context.getBean(CaffeineCacheManager.class).setCacheLoader((key) -> "loaded");
		assertThat(prices(context).get("a", String.class)).isEqualTo("loaded");
	}

	@Test
	void evictionShouldApplyToTheNewCacheWhenAJCacheIsRecreated() {
		JCacheCacheManager manager = (JCacheCacheManager) Store.JCACHE_EHCACHE.create("prices", Option.PLAIN,
				new SideEffects(), new URLClassLoader(new URL[0]));
		ApplicationContext context = start(manager, PRICES, DIRECT);
		Cache destroyed = prices(context);
		manager.getCacheManager().destroyCache("prices");
		manager.getCacheManager().createCache("prices", new MutableConfiguration<>());
		manager.initializeCaches();
		prices(context).put("a", "old");
		context.getBean(ClusterCaches.class).evict("prices", "a");
		assertThat(prices(context)).isNotSameAs(destroyed).matches((cache) -> cache.get("a") == null);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void cachesRemovedFromAManagerShouldBeGarbageCollected(boolean decorated, CapturedOutput output) {
		CaffeineCacheManager manager = start(decorated ? new TracingManager() : new CaffeineCacheManager(), ALL, DIRECT)
			.getBean(CaffeineCacheManager.class);
		List<WeakReference<Object>> stores = IntStream.range(0, 300).mapToObj((index) -> {
			Cache cache = manager.getCache("report" + index);
			cache.put("a", "old");
			manager.removeCache(cache.getName());
			return new WeakReference<>(cache.getNativeCache());
		}).toList();
		System.gc();
		assertThat(stores.stream().filter((store) -> store.get() != null).count()).isZero();
		assertThat(Warnings.in(output)).allMatch((line) -> line.contains("Traced"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void programmaticEvictionFromATenantCacheShouldReachTheOtherInstance(boolean decorated) {
		ApplicationContext sender = start(new TenantManager(decorated), PRICES, DIRECT);
		ApplicationContext receiver = start(new TenantManager(decorated), PRICES, DIRECT);
		prices(receiver).put("a", "old");
		System.gc();
		prices(sender).evict("a");
		awaitEviction(receiver);
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.cache.type=caffeine", "spring.cache.type=simple",
			"spring.main.lazy-initialization=true" })
	void clearingAllCachesShouldIncludeCachesUsedOnlyOnAnotherInstance(String property, CapturedOutput output) {
		String[] properties = { PRICES + ",usres", DIRECT, property };
		CacheManager manager = this.cluster.start(Annotated.class, this.cluster::control, properties)
			.getBean("cacheManager", CacheManager.class);
		ApplicationContext receiver = this.cluster.start(Annotated.class, this.cluster::control, properties);
		for (boolean reset : List.of(false, true, true, false)) {
			prices(receiver).put("a", "old");
			if (reset && ClassUtils.hasMethod(CacheManager.class, "resetCaches")) {
				manager.resetCaches();
			}
			else {
				manager.getCacheNames().forEach((name) -> manager.getCache(name).clear());
			}
			awaitEviction(receiver);
		}
		assertThat(Warnings.in(output)).hasSize(2).allMatch((line) -> line.contains("'usres'"));
	}

	@ParameterizedTest
	@CsvSource({ "*,1", "'*,prices',0" })
	void starterShouldWarnWhenACustomCacheIsSelectedOnlyByAWildcard(String names, int warnings, CapturedOutput output) {
		ApplicationContext context = start(managerOf(new Traced(new CaffeineCacheManager().getCache("prices"))),
				"macula.gossip.cache.names=" + names);
		Way.CACHE_EVICT.evict(context, prices(context), "a");
		assertThat(Broadcasts.evictionsSent(context)).isOne();
		assertThat(Warnings.in(output)).hasSize(warnings).allMatch((line) -> line.matches(".*Traced.*shared store.*"));
	}

	@Test
	void starterShouldTrackAtMost256CachesCreatedByACacheResolver(CapturedOutput output) {
		ApplicationContext context = this.cluster.start(Changes.class, this.cluster::control, ALL);
		Changes changes = context.getBean(Changes.class);
		List<WeakReference<Cache>> discarded = IntStream.range(0, 1000).mapToObj((index) -> {
			Cache cache = new ConcurrentMapCache("prices");
			changes.read(cache, "a", "old");
			return new WeakReference<>(cache);
		}).toList();
		Cache kept = new ConcurrentMapCache("prices");
		changes.read(kept, "a", "old");
		changes.read(new ConcurrentMapCache("prices"), "a", "old");
		System.gc();
		assertThat(discarded.stream().filter((cache) -> cache.get() != null).count()).isLessThanOrEqualTo(256);
		context.getBean(ClusterCaches.class).evict("prices", "a");
		assertThat(kept.get("a")).isNull();
		assertThat(Warnings.in(output)).singleElement().asString().contains("more than 256 caches");
	}

	private ApplicationContext start(CacheManager manager, String... properties) {
		return this.cluster.start(Changes.class, (beans) -> {
			this.cluster.control(beans);
			beans.registerBean("own", CacheManager.class, () -> manager);
		}, properties);
	}

	private void awaitEviction(ApplicationContext receiver) {
		this.cluster.settle();
		Awaitility.await()
			.pollInSameThread()
			.atMost(Duration.ofSeconds(10))
			.until(() -> prices(receiver).get("a") == null);
	}

	private static Cache prices(ApplicationContext context) {
		return context.getBean(CacheManager.class).getCache("prices");
	}

	private static CacheManager managerOf(Cache cache) {
		SimpleCacheManager manager = new SimpleCacheManager();
		manager.setCaches(List.of(cache));
		return manager;
	}

	@RequiredArgsConstructor
	static class Traced implements Cache {

		@Delegate
		private final Cache target;

	}

	/**
	 * Keeps separate caches for each tenant. Each thread stands for one tenant.
	 */
	@RequiredArgsConstructor
	static class TenantManager implements CacheManager {

		private final ThreadLocal<CacheManager> tenant = ThreadLocal.withInitial(ConcurrentMapCacheManager::new);

		private final boolean decorated;

		@Override
		public Cache getCache(String name) {
			Cache cache = this.tenant.get().getCache(name);
			return this.decorated ? new Traced(cache) : cache;
		}

		@Override
		public Collection<String> getCacheNames() {
			return this.tenant.get().getCacheNames();
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Annotated {

		@Cacheable("prices")
		String price() {
			return "old";
		}

	}

	static class TracingManager extends CaffeineCacheManager {

		@Override
		public Cache getCache(String name) {
			return new Traced(super.getCache(name));
		}

	}

	@Import(Changes.class)
	static class Refreshable {

		@Bean
		@RefreshScope
		CaffeineCacheManager cacheManager() {
			return new CaffeineCacheManager("prices");
		}

	}

	@RequiredArgsConstructor
	static class WeakRouter implements CacheManager {

		private final ConcurrentMap<Object, Object> store;

		private WeakReference<Cache> decorator = new WeakReference<>(null);

		@Override
		public Cache getCache(String name) {
			Cache cache = Objects.requireNonNullElseGet(this.decorator.get(),
					() -> new Traced(new ConcurrentMapCache(name, this.store, true)));
			this.decorator = new WeakReference<>(cache);
			return cache;
		}

		@Override
		public Collection<String> getCacheNames() {
			return List.of();
		}

	}

	enum Size {

		LARGE

	}

	enum Format {

		LARGE

	}

	record Article(String name, Size size) {
	}

	record Product(String name, Format format) {
	}

	static class Uninjected {

		final CacheManager own = new ConcurrentMapCacheManager();

	}

	record Injected(CacheManager manager) {
	}

	record Provided(ObjectProvider<CacheManager> manager) {
	}

	record Aware(CacheManager manager, ClusterCaches caches) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Uninjected.class)
	static class Users {

		@Bean
		Injected injected(CacheManager manager) {
			return new Injected(manager);
		}

		@Bean
		Provided provided(ObjectProvider<CacheManager> manager) {
			return new Provided(manager);
		}

		@Bean
		Aware aware(CacheManager manager, ClusterCaches caches) {
			return new Aware(manager, caches);
		}

	}

}
