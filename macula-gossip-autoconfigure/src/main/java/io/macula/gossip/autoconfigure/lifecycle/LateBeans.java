package io.macula.gossip.autoconfigure.lifecycle;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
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
 * Looks up the application's registry, mapper and converter. They may need the starter's
 * beans themselves, and a post-processor that needs those must not create the registry
 * before Spring Boot can configure it.
 * <p>
 * Each is looked up with the first bean that can use it, unless it needs that bean.
 * Otherwise another thread could be the first to use it: it would wait for the bean
 * factory's lock, or miss modules and handlers because it has another class loader or
 * cannot get the lock.
 * <p>
 * What is still open is resolved once the singletons exist, so no look-up is left for an
 * event loop or a closing context. If the start-up thread starts the node before that, it
 * resolves what it can. Thread-safe, without a lock that a look-up could hold against the
 * bean factory's.
 */
@Internal
public class LateBeans implements SmartInitializingSingleton {

	static final String BEAN_NAME = "gossipLateBeans";

	private static final Log logger = LogFactory.getLog(LateBeans.class);

	private final Queue<LookUp<?>> open = new ConcurrentLinkedQueue<>();

	private final Queue<LookUp<ObservationRegistry>> registries = new ConcurrentLinkedQueue<>();

	private final ConfigurableListableBeanFactory beans;

	private final GossipMessageConverter converter;

	private final GossipMessageConverter messageConverter;

	private final Thread startUpThread = Thread.currentThread();

	private volatile boolean singletonsExist;

	/**
	 * Among several converters, Spring chooses by the parameter's name.
	 */
	LateBeans(ConfigurableListableBeanFactory beans, ObjectProvider<GossipMessageConverter> converter,
			ObjectProvider<GossipMessageConverter> messageConverter) {
		this.beans = beans;
		this.converter = defer(converter);
		this.messageConverter = defer(messageConverter);
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	private GossipMessageConverter defer(ObjectProvider<GossipMessageConverter> provider) {
		LookUp<@Nullable GossipMessageConverter> lookUp = new LookUp<>(() -> destroyedLater(provider.getIfUnique()));
		this.open.add(lookUp);
		return new DeferredConverter(lookUp);
	}

	/**
	 * Let a converter outlive the beans that may use it, although they are older.
	 */
	private @Nullable GossipMessageConverter destroyedLater(@Nullable GossipMessageConverter converter) {
		for (String name : this.beans.getBeanNamesForType(GossipMessageConverter.class, false, false)) {
			if (converter != null && this.beans.getSingleton(name) == converter) {
				this.beans.registerDependentBean(name, BEAN_NAME);
			}
		}
		return converter;
	}

	/**
	 * Return what stands for the converter of the integrations, if there is a unique one.
	 */
	public GossipMessageConverter converter() {
		tryToResolveConversion();
		return this.converter;
	}

	/**
	 * Return what stands for the converter of the service's messages. The service
	 * converts nothing before it starts, so a post-processor that needs it creates no
	 * mapper. The look-up then follows the post-processors, before other beans can start
	 * the service.
	 */
	public GossipMessageConverter messageConverter() {
		if (hasPostProcessors()) {
			tryToResolveConversion();
		}
		else {
			this.beans.addSingletonCallback(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
					(multicaster) -> tryToResolveConversion());
		}
		return this.messageConverter;
	}

	/**
	 * Look up a mapper now if that is possible, and otherwise later.
	 * @return remembers the result
	 */
	public <T extends @Nullable Object> Supplier<T> mapper(Supplier<T> finder) {
		LookUp<T> lookUp = new LookUp<>(finder);
		this.open.add(lookUp);
		if (mayCreateMapper()) {
			tryToResolve(lookUp);
		}
		return lookUp;
	}

	/**
	 * Look up a registry now if the post-processors exist and it is possible, and
	 * otherwise later.
	 * @return gives a registry that records nothing while the real one cannot be created
	 */
	public Supplier<ObservationRegistry> registry(Supplier<ObservationRegistry> finder) {
		LookUp<ObservationRegistry> lookUp = new LookUp<>(finder);
		this.registries.add(lookUp);
		if (hasPostProcessors()) {
			tryToResolve(lookUp);
		}
		AtomicBoolean tried = new AtomicBoolean();
		return () -> {
			// Only once during start-up, because a failure can discard a meter registry
			if (!lookUp.resolved && (this.singletonsExist || (mayCreateRegistry() && !tried.getAndSet(true)))) {
				tryToResolve(lookUp);
			}
			return lookUp.resolved ? lookUp.get() : ObservationRegistry.NOOP;
		};
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Resolving the converter can add its mapper
		for (LookUp<?> lookUp = this.open.poll(); lookUp != null; lookUp = this.open.poll()) {
			lookUp.get();
		}
		this.registries.forEach(LookUp::get);
		this.singletonsExist = true;
	}

	/**
	 * Resolve what messages need, because the node is about to start. Its threads would
	 * wait for the bean factory's lock, while the thread that has the lock may wait for a
	 * response. Another thread that starts the node would wait in the same way, so it
	 * resolves nothing during start-up.
	 */
	public void beforeStart() {
		if (!mayCreateBeans()) {
			return;
		}
		// The second pass has the mapper of the converter that the first has created
		tryToResolveConversion();
		tryToResolveConversion();
		if (hasPostProcessors()) {
			this.registries.forEach(LateBeans::tryToResolve);
		}
	}

	private void tryToResolveConversion() {
		if (mayCreateMapper()) {
			this.open.forEach(LateBeans::tryToResolve);
		}
	}

	/**
	 * An earlier attempt, even a failed one, would make the mapper ignore its properties.
	 */
	private boolean mayCreateMapper() {
		return PostProcessors.bindProperties(this.beans) || hasPostProcessors();
	}

	private boolean mayCreateBeans() {
		return this.singletonsExist || Thread.currentThread() == this.startUpThread;
	}

	private boolean mayCreateRegistry() {
		return mayCreateBeans() && hasPostProcessors();
	}

	private boolean hasPostProcessors() {
		return PostProcessors.areComplete(this.beans);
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
