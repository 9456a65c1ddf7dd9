package io.macula.gossip.contract.cache;

import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import org.awaitility.Awaitility;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application that caches {@link Versions} in each store, and lists its caches by
 * name.
 */
final class VersionedInstance {

	static final Duration TIMEOUT = Duration.ofSeconds(30);

	static final List<Subject> SUBJECTS = Subject.all(true)
		.stream()
		.filter((subject) -> Set.of(Option.PLAIN, Option.TRANSACTION_AWARE, Option.ASYNC, Option.LOADER)
			.contains(subject.option()))
		.toList();

	final ConfigurableApplicationContext context;

	final Read.Methods methods;

	private final Versions versions;

	VersionedInstance(Cluster cluster, Versions versions, Class<?>... components) {
		this((beans, properties) -> cluster.start(Changes.class, beans, properties), versions, components);
	}

	VersionedInstance(Launcher launcher, Versions versions, Class<?>... components) {
		ClassLoader loader = new URLClassLoader(new URL[0], getClass().getClassLoader());
		String names = SUBJECTS.stream().map(Subject::toString).collect(Collectors.joining(","));
		this.versions = versions;
		this.context = launcher.start((beans) -> {
			beans.registerBean(Read.Methods.class);
			Stream.of(components).forEach((component) -> beans.registerBean(component));
			beans.registerBean(PlatformTransactionManager.class, versions::createTransactionManager);
			beans.registerBean(ReactiveTransactionManager.class, versions::createReactiveTransactionManager);
			for (String name : List.of("markers", "totals", "codes")) {
				beans.registerBean(name, CacheManager.class, () -> new ConcurrentMapCacheManager(name));
			}
			beans.registerBean("expiring", CacheManager.class, () -> {
				CaffeineCacheManager manager = new CaffeineCacheManager("expiring");
				manager.setCacheSpecification("expireAfterWrite=1s");
				return manager;
			});
			for (Subject subject : SUBJECTS) {
				String name = subject.toString();
				beans.registerBean(name, CacheManager.class,
						() -> subject.hasLoader() ? LoadingStores.create(subject.store(), name, loader)
								: subject.store().create(name, subject.option(), new SideEffects(), loader));
			}
		}, "macula.gossip.cache.names=*,markers,totals," + names, "management.metrics.enable.cache=false");
		this.methods = this.context.getBean(Read.Methods.class);
	}

	Cache cache(Subject subject) {
		return cache(subject.toString());
	}

	Cache cache(String name) {
		return this.context.getBean(name, CacheManager.class).getCache(name);
	}

	ClusterCaches caches() {
		return this.context.getBean(ClusterCaches.class);
	}

	int read(Subject subject, Read read, int id) {
		return read(subject, read, id, Load.of(() -> this.versions.read(id)));
	}

	int read(Subject subject, Read read, int id, Load load) {
		return read.read(this.methods, cache(subject), Versions.key(id), load);
	}

	/**
	 * Update a row, evict its entry, and return its new version.
	 */
	int change(Subject subject, Way way, int id) {
		int version = this.versions.update(id);
		way.evict(this.context, cache(subject), Versions.key(id));
		return version;
	}

	<T> T inTransaction(Isolation isolation, Supplier<T> work) {
		TransactionTemplate template = new TransactionTemplate(this.context.getBean(PlatformTransactionManager.class));
		template.setIsolationLevel(isolation.value());
		return template.execute((status) -> work.get());
	}

	void flush() {
		assertThat(caches().flush().join()).as("instances that have not confirmed the evictions").isEmpty();
	}

	/**
	 * Wait until this instance's evictions have arrived at another one. Unlike
	 * {@link #flush()}, this does not wait for removals that a load blocks: evictions
	 * arrive in order, and the last one is of a marker in another cache.
	 */
	void awaitArrivalAt(VersionedInstance receiver) {
		Cache markers = receiver.cache("markers");
		UUID marker = UUID.randomUUID();
		markers.get(marker, () -> "");
		caches().evictOnOthers("markers", marker);
		await(() -> markers.get(marker) == null);
	}

	static void await(Callable<Boolean> condition) {
		Awaitility.await()
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(1))
			.until(condition);
	}

	/**
	 * Starts {@link Changes} with further beans and properties.
	 */
	interface Launcher {

		ConfigurableApplicationContext start(Consumer<GenericApplicationContext> beans, String... properties);

		/**
		 * Return a launcher for an application that has no {@link Cluster}.
		 */
		static Launcher with(List<String> common) {
			return (beans, properties) -> new SpringApplicationBuilder(Changes.class)
				.initializers((ApplicationContextInitializer<GenericApplicationContext>) beans::accept)
				.registerShutdownHook(false)
				.run(Stream.concat(common.stream(), Stream.of(properties)).map("--"::concat).toArray(String[]::new));
		}

	}

}
