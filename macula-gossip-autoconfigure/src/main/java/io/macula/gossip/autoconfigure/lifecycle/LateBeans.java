package io.macula.gossip.autoconfigure.lifecycle;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.Internal;
import io.macula.gossip.support.DeferredConverter;
import io.micrometer.observation.ObservationRegistry;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Looks up the application's registry, mapper and converter on first use. They may need
 * the starter's beans themselves, and a post-processor that needs those must not create
 * them before Spring Boot can configure them.
 * <p>
 * What is still open is resolved once the singletons exist, or when the node starts
 * before that. So no look-up is left for the node's threads, an event loop or a closing
 * context. Thread-safe, without a lock that a look-up could hold against the bean
 * factory's.
 */
@Internal
public class LateBeans implements SmartInitializingSingleton {

	private static final Log logger = LogFactory.getLog(LateBeans.class);

	private final Queue<LookUp<?>> open = new ConcurrentLinkedQueue<>();

	private final Queue<LookUp<ObservationRegistry>> registries = new ConcurrentLinkedQueue<>();

	private final ConfigurableListableBeanFactory beans;

	private final GossipMessageConverter converter;

	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	LateBeans(ConfigurableListableBeanFactory beans, ObjectProvider<GossipMessageConverter> converter) {
		this.beans = beans;
		LookUp<@Nullable GossipMessageConverter> lookUp = new LookUp<>(converter::getIfUnique);
		this.open.add(lookUp);
		this.converter = new DeferredConverter(lookUp);
	}

	/**
	 * Return what stands for the application's converter, if it has exactly one.
	 */
	public GossipMessageConverter converter() {
		return this.converter;
	}

	/**
	 * Defer the look-up of a mapper.
	 * @return remembers the result
	 */
	public <T extends @Nullable Object> Supplier<T> mapper(Supplier<T> finder) {
		LookUp<T> lookUp = new LookUp<>(finder);
		this.open.add(lookUp);
		return lookUp;
	}

	/**
	 * Defer the look-up of a registry.
	 * @return gives a registry that records nothing while the real one cannot be created
	 */
	public Supplier<ObservationRegistry> registry(Supplier<ObservationRegistry> finder) {
		LookUp<ObservationRegistry> lookUp = new LookUp<>(finder);
		this.registries.add(lookUp);
		return () -> (lookUp.resolved || (hasPostProcessors() && tryToResolve(lookUp))) ? lookUp.get()
				: ObservationRegistry.NOOP;
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Resolving the converter can add its mapper
		for (LookUp<?> lookUp = this.open.poll(); lookUp != null; lookUp = this.open.poll()) {
			lookUp.get();
		}
		this.registries.forEach(LookUp::get);
	}

	/**
	 * Resolve what messages need, because the node is about to start. Its threads would
	 * wait for the bean factory's lock, while the thread that has the lock may wait for a
	 * response.
	 */
	public void beforeStart() {
		// The second pass has the mapper of the converter that the first has created
		this.open.forEach(LateBeans::tryToResolve);
		this.open.forEach(LateBeans::tryToResolve);
		if (hasPostProcessors()) {
			this.registries.forEach(LateBeans::tryToResolve);
		}
	}

	/**
	 * Spring creates the multicaster just after it has registered the post-processors.
	 */
	private boolean hasPostProcessors() {
		return this.beans.containsSingleton(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME);
	}

	private static boolean tryToResolve(LookUp<?> lookUp) {
		try {
			lookUp.get();
			return true;
		}
		catch (BeansException ex) {
			// It may be waiting for the caller; a lasting failure stops the start-up
			// later
			logger.debug("Failed to look up a bean before all singletons exist", ex);
			return false;
		}
	}

	private static final class LookUp<T extends @Nullable Object> implements Supplier<T> {

		private volatile Supplier<T> source;

		private volatile boolean resolved;

		LookUp(Supplier<T> finder) {
			this.source = finder;
		}

		@Override
		public T get() {
			T bean = this.source.get();
			if (!this.resolved) {
				this.source = () -> bean;
				this.resolved = true;
			}
			return bean;
		}

	}

}
