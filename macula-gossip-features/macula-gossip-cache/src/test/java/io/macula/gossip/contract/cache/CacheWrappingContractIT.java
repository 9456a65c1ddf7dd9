package io.macula.gossip.contract.cache;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Broadcasts;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import lombok.RequiredArgsConstructor;
import lombok.experimental.Delegate;
import org.awaitility.Awaitility;
import org.cache2k.extra.spring.SpringCache2kCacheManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.spy;

/**
 * Tests the {@link Cache} beans, and the managers and caches whose class cannot be
 * proxied. A direct eviction reaches the other instance, or start-up fails.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class CacheWrappingContractIT {

	private static final String PRICES = "macula.gossip.cache.names=prices";

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	static Stream<Named<Setup>> sent() {
		Setup listed = of(Listing.class);
		return Stream.of(Named.of("final manager", manager(FinalManager::new).with(ViaManager.class)),
				Named.of("final manager, declared by its class", of(FinalManager.class, ViaManager.class)),
				Named.of("final subclass, injected by its superclass",
						of(FinalSubclass.class, ViaSuperclass.class, Annotated.class)),
				Named.of("manager with a field that is not private",
						of(OpenField.class, ViaManager.class, Annotated.class)),
				Named.of("cache2k's manager, injected by its class", of(Cache2k.class, ViaCache2k.class)),
				Named.of("final cache", manager(() -> managerOf(new FinalCache())).with(ViaManager.class)),
				Named.of("subclass of Spring's cache, cast to that",
						manager(() -> managerOf(new CaffeineCache("prices", Caffeine.newBuilder().build()) {
						})).with(ViaCastToCaffeine.class)),
				Named.of("Cache bean without a manager", cache(
						FinalCache::new)
					.with(ViaCache.class)),
				Named.of("Cache bean in a manager, injected by its class",
						listed
							.and((beans) -> beans.registerBean(CaffeineCache.class,
									() -> new CaffeineCache("prices", Caffeine.newBuilder().build())))
							.with(ViaCaffeine.class)),
				Named.of("final Cache bean, through its manager", listed.with(FinalCache.class, ViaManager.class)),
				Named.of("transaction-aware Cache bean",
						listed.and(cache(() -> new TransactionAwareCacheDecorator(new ConcurrentMapCache("prices"))))
							.with(ViaCache.class)));
	}

	@ParameterizedTest
	@MethodSource("sent")
	void directEvictionShouldBeSentOnce(Setup setup, CapturedOutput output) {
		ApplicationContext sender = start(setup, PRICES);
		ApplicationContext receiver = start(setup, PRICES);
		Cache cache = receiver.getBean(User.class).prices();
		cache.putIfAbsent("a", "old");
		cache.putIfAbsent("b", "kept");
		sender.getBean(User.class).change();
		assertThat(Broadcasts.evictionsSent(sender)).isOne();
		this.cluster.settle();
		Awaitility.await().until(() -> cache.get("a") == null);
		assertThat(cache.get("b")).isNotNull();
		assertThat(Broadcasts.evictionsSent(receiver)).isZero();
		assertThat(Warnings.in(output)).isEmpty();
		assertThat(output).doesNotContain("cannot get proxied");
	}

	@Test
	void annotationShouldSendOneEvictionFromACacheBean() {
		ApplicationContext context = start(of(Listing.class, FinalCache.class, Annotated.class), PRICES);
		context.getBean(Annotated.class).change("a");
		assertThat(Broadcasts.evictionsSent(context)).isOne();
	}

	@Test
	@SuppressWarnings("unchecked")
	void finalMethodOfCache2ksManagerShouldWorkBehindTheProxy() {
		SpringCache2kCacheManager manager = start(of(Cache2k.class), PRICES).getBean(SpringCache2kCacheManager.class);
		manager.addCaches((cache) -> cache.name("rates"));
		assertThat(manager.getCacheNames()).contains("prices", "rates");
	}

	static Stream<Arguments> refused() {
		Setup registered = (beans) -> beans.getBeanFactory()
			.registerSingleton("own", new ConcurrentMapCacheManager("prices"));
		return Stream.of(Arguments.of(of(FinalManager.class, ViaFinalManager.class), "ViaFinalManager uses it by"),
				Arguments.of(of(FinalCache.class, ViaFinalCache.class), "the Cache bean"),
				Arguments.of(manager(() -> managerOf(new FinalCache())).with(ViaCastToFinal.class),
						"the cache 'prices' of 'own'"),
				Arguments.of(of(ListeningManager.class, ViaManager.class), "Spring calls its method started"),
				Arguments.of(registered.with(ViaManager.class), "registered object"));
	}

	@ParameterizedTest
	@MethodSource("refused")
	void whenABeanEvictsThroughWhatCannotBeWrappedShouldFailToStart(Setup setup, String reason) {
		assertThatExceptionOfType(GossipConfigurationException.class).isThrownBy(() -> start(setup, PRICES))
			.withMessageContainingAll(reason, "direct-evictions=false");
	}

	@ParameterizedTest
	@MethodSource("refused")
	void whenNoOtherInstanceNeedsTheEvictionShouldStart(Setup setup, String reason, CapturedOutput output) {
		Setup standalone = (beans) -> beans.registerBean("network", GossipClusterBuilderCustomizer.class,
				() -> (builder) -> builder.standalone(true));
		assertEvictsLocally(this.cluster.start(Application.class, setup.and(standalone), PRICES));
		assertEvictsLocally(start(setup, PRICES, "macula.gossip.cache.direct-evictions=false"));
		assertThat(output).doesNotContain(reason);
		assertEvictsLocally(start(setup, "macula.gossip.cache.names=rates"));
	}

	@Test
	void evictionFromAnyCacheOfAClassThatCannotBeWrappedShouldFailToStart() {
		Setup setup = manager(() -> managerOf(new FinalCache("drafts"), new FinalCache())).with(ViaCastToFinal.class);
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> start(setup, "macula.gossip.cache.names=*"))
			.withMessageContaining("the cache 'prices'");
	}

	static Stream<Arguments> neighbours() {
		return Stream.of(neighbour("only annotations", of(ListeningManager.class, Annotated.class), 0),
				neighbour("evicts with ClusterCaches", of(FinalManager.class, Aware.class), 0),
				neighbour("a spy", manager(() -> spy(new FinalManager())).with(ViaManager.class), 0),
				neighbour("calls the @Bean method", of(CallsBeanMethod.class), 1),
				neighbour("only reads", of(FinalManager.class, Reader.class), 1),
				neighbour("evicts from a cache that is not covered", of(FinalManager.class, OtherCache.class), 1),
				neighbour("evicts on each instance", of(FinalManager.class, OnEachInstance.class), 1));
	}

	private static Arguments neighbour(String name, Setup setup, int warnings) {
		return Arguments.of(Named.of(name, setup), warnings);
	}

	@ParameterizedTest
	@MethodSource("neighbours")
	void whenNoEvictionIsKnownToBeLostShouldStart(Setup setup, int warnings, CapturedOutput output) {
		start(setup, PRICES);
		assertThat(Warnings.in(output)).hasSize(warnings).allMatch((line) -> line.contains("cannot be wrapped"));
	}

	private void assertEvictsLocally(ApplicationContext context) {
		User user = context.getBean(User.class);
		user.prices().put("a", "old");
		user.change();
		assertThat(user.prices().get("a")).isNull();
		this.cluster.close();
	}

	private ApplicationContext start(Setup setup, String... properties) {
		return this.cluster.start(Application.class, setup.and(this.cluster::control), properties);
	}

	private static Setup of(Class<?>... types) {
		return (beans) -> Stream.of(types).forEach(beans::registerBean);
	}

	private static Setup manager(Supplier<CacheManager> manager) {
		return (beans) -> beans.registerBean("own", CacheManager.class, manager);
	}

	private static Setup cache(Supplier<Cache> cache) {
		return (beans) -> beans.registerBean("prices", Cache.class, cache);
	}

	private static CacheManager managerOf(Cache... caches) {
		SimpleCacheManager manager = new SimpleCacheManager();
		manager.setCaches(List.of(caches));
		return manager;
	}

	interface Setup extends Consumer<GenericApplicationContext> {

		default Setup and(Setup other) {
			return andThen(other)::accept;
		}

		default Setup with(Class<?>... types) {
			return and(of(types));
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

	}

	static class Listing {

		@Bean
		CacheManager cacheManager(Cache cache) {
			return managerOf(cache);
		}

	}

	static class Cache2k {

		@Bean
		SpringCache2kCacheManager cacheManager() {
			return new SpringCache2kCacheManager(UUID.randomUUID().toString()).setDefaultCacheNames("prices");
		}

	}

	@Configuration
	static class CallsBeanMethod {

		@Bean
		FinalManager cacheManager() {
			return new FinalManager();
		}

		@Bean
		Collection<String> names() {
			return cacheManager().getCacheNames();
		}

	}

	static final class FinalManager implements CacheManager {

		private final CacheManager target = new ConcurrentMapCacheManager("prices", "drafts");

		@Override
		public Cache getCache(String name) {
			return this.target.getCache(name);
		}

		@Override
		public Collection<String> getCacheNames() {
			return this.target.getCacheNames();
		}

	}

	static class OpenField extends ConcurrentMapCacheManager {

		String tenant = "acme";

	}

	static final class FinalSubclass extends ConcurrentMapCacheManager {

	}

	static final class ListeningManager extends ConcurrentMapCacheManager {

		@EventListener(ContextRefreshedEvent.class)
		void started() {
			getCache("prices");
		}

	}

	static final class FinalCache implements Cache {

		@Delegate
		private final Cache target;

		FinalCache() {
			this("prices");
		}

		FinalCache(String name) {
			this.target = new ConcurrentMapCache(name);
		}

	}

	static class Annotated {

		@CacheEvict("prices")
		void change(String key) {
		}

	}

	abstract static class User {

		abstract Cache prices();

		void change() {
			prices().evict("a");
		}

	}

	@RequiredArgsConstructor
	static class ViaManager extends User {

		private final CacheManager manager;

		@Override
		Cache prices() {
			return this.manager.getCache("prices");
		}

	}

	static class ViaSuperclass extends ViaManager {

		ViaSuperclass(ConcurrentMapCacheManager manager) {
			super(manager);
		}

	}

	static class ViaCache2k extends ViaManager {

		ViaCache2k(SpringCache2kCacheManager manager) {
			super(manager);
		}

	}

	static class ViaFinalManager extends ViaManager {

		ViaFinalManager(ObjectProvider<FinalManager> manager) {
			super(manager.getObject());
		}

	}

	static class Aware extends ViaManager {

		Aware(FinalManager manager, ClusterCaches caches) {
			super(manager);
		}

	}

	@RequiredArgsConstructor
	static class ViaCache extends User {

		private final Cache cache;

		@Override
		Cache prices() {
			return this.cache;
		}

	}

	static class ViaCaffeine extends ViaCache {

		ViaCaffeine(CaffeineCache cache) {
			super(cache);
		}

	}

	static class ViaFinalCache extends ViaCache {

		ViaFinalCache(FinalCache cache) {
			super(cache);
		}

	}

	static class ViaCastToCaffeine extends ViaCache {

		ViaCastToCaffeine(CacheManager manager) {
			super((CaffeineCache) manager.getCache("prices"));
		}

	}

	static class ViaCastToFinal extends ViaCache {

		ViaCastToFinal(CacheManager manager) {
			super((FinalCache) manager.getCache("prices"));
		}

	}

	record Reader(FinalManager manager) {

		Object read() {
			return this.manager.getCache("prices").get("a");
		}

	}

	record OtherCache(FinalManager manager) {

		void change() {
			this.manager.getCache("drafts").evict("a");
		}

	}

	record OnEachInstance(FinalManager manager) {

		@EventListener(ContextRefreshedEvent.class)
		void started() {
			this.manager.getCache("prices").clear();
		}

	}

}
