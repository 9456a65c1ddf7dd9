package io.macula.gossip.contract.cache;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.Map;

import io.macula.gossip.contract.Cluster;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;

/**
 * An application with one cache manager for each {@link Subject cache under test}.
 */
final class Instance {

	final ClassLoader loader = new URLClassLoader(new URL[0], getClass().getClassLoader());

	final Map<Subject, SideEffects> effects = new HashMap<>();

	/**
	 * The original cache managers, before the starter wraps them.
	 */
	final Map<Subject, CacheManager> managers = new HashMap<>();

	final ApplicationContext context;

	/**
	 * Start the application. Enable {@code statistics} on only one instance per JVM,
	 * because a cache's statistics can be registered with JMX only once.
	 */
	Instance(Cluster cluster, boolean direct, boolean statistics) {
		this.context = cluster.start(Changes.class, (beans) -> {
			cluster.control(beans);
			beans.registerBean("markers", CacheManager.class, () -> new ConcurrentMapCacheManager("markers"));
			for (Subject subject : Subject.all(direct)) {
				Option option = (subject.option() != Option.STATISTICS || statistics) ? subject.option() : Option.PLAIN;
				this.effects.put(subject, new SideEffects());
				this.managers.put(subject,
						subject.store().create(subject.toString(), option, this.effects.get(subject), this.loader));
				beans.registerBean(subject.toString(), CacheManager.class, () -> this.managers.get(subject));
			}
		}, "macula.gossip.cache.names=*", "macula.gossip.cache.direct-evictions=" + (direct ? "" : "false"),
				"management.metrics.enable.cache=false", "management.endpoints.web.exposure.include=caches");
	}

	Cache cache(Subject subject) {
		return this.context.getBean(subject.toString(), CacheManager.class).getCache(subject.toString());
	}

	/**
	 * Put an entry without the starter's knowledge, so that nothing is sent.
	 */
	void seed(Subject subject, Object key, String value) {
		this.managers.get(subject).getCache(subject.toString()).put(key, value);
	}

	Changes changes() {
		return this.context.getBean(Changes.class);
	}

}
