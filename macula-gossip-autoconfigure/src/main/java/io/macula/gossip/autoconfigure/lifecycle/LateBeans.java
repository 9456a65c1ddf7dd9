package io.macula.gossip.autoconfigure.lifecycle;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.Internal;
import io.macula.gossip.support.conversion.DeferredConverter;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Looks up the application's Jackson mapper, converter and {@link ObservationRegistry},
 * which may need the starter's beans themselves.
 * <p>
 * The mapper is looked up on first use, with the application's class loader. The start-up
 * thread forces that when it starts the node, and once the singletons exist. The registry
 * is used only if it is a finished singleton, until the singletons exist.
 * <p>
 * Thread-safe, without a lock that a look-up could hold against Spring's.
 */
@Internal
public class LateBeans implements SmartInitializingSingleton {

	static final String BEAN_NAME = "gossipLateBeans";

	private final Queue<Supplier<?>> mappers = new ConcurrentLinkedQueue<>();

	private final Queue<Supplier<?>> registries = new ConcurrentLinkedQueue<>();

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
		return new DeferredConverter(
				this.<@Nullable GossipMessageConverter>add(this.mappers, () -> destroyedLater(provider.getIfUnique())));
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
		return this.converter;
	}

	/**
	 * Return what stands for the converter of the service's messages.
	 */
	public GossipMessageConverter messageConverter() {
		return this.messageConverter;
	}

	/**
	 * Defer the look-up of a mapper.
	 * @return remembers the result
	 */
	public <T extends @Nullable Object> Supplier<T> mapper(Supplier<T> finder) {
		return add(this.mappers, finder);
	}

	/**
	 * Defer the look-up of a registry.
	 * @return gives a registry that records nothing while the real one does not exist
	 */
	public Supplier<ObservationRegistry> registry(Supplier<ObservationRegistry> finder) {
		Supplier<ObservationRegistry> real = add(this.registries, finder);
		Supplier<ObservationRegistry> finished = FinishedSingleton.of(this.beans, ObservationRegistry.class,
				ObservationRegistry.NOOP);
		return () -> this.singletonsExist ? real.get() : finished.get();
	}

	private <T extends @Nullable Object> Supplier<T> add(Queue<Supplier<?>> open, Supplier<T> finder) {
		Supplier<T> lookUp = new LookUp<>(finder, this.beans.getBeanClassLoader());
		open.add(lookUp);
		return lookUp;
	}

	@Override
	public void afterSingletonsInstantiated() {
		resolve(this.mappers);
		resolve(this.registries);
		this.singletonsExist = true;
	}

	/**
	 * Resolve what messages need, because the node is about to start. Its threads would
	 * wait for Spring's singleton lock, while the thread that has the lock may wait for a
	 * response. A bean cycle postpones the look-up.
	 */
	public void beforeStart() {
		try {
			// Before Spring Boot binds properties, the mapper would ignore its own
			if (Thread.currentThread() == this.startUpThread && PostProcessors.bindProperties(this.beans)) {
				resolve(this.mappers);
			}
			if (this.singletonsExist) {
				resolve(this.registries);
			}
		}
		catch (BeansException ex) {
			if (!(ex.getMostSpecificCause() instanceof BeanCurrentlyInCreationException)) {
				throw ex;
			}
		}
	}

	/**
	 * Resolve the look-ups, including those that they add.
	 */
	private static void resolve(Queue<Supplier<?>> open) {
		for (Supplier<?> next = open.peek(); next != null; next = open.peek()) {
			next.get();
			open.remove(next);
		}
	}

	/**
	 * Finds a bean, and remembers it. Two threads may both look for it.
	 *
	 * @param <T> the bean's type
	 */
	private static final class LookUp<T extends @Nullable Object> implements Supplier<T> {

		private volatile Supplier<T> source;

		LookUp(Supplier<T> finder, @Nullable ClassLoader loader) {
			this.source = () -> {
				Thread thread = Thread.currentThread();
				ClassLoader before = thread.getContextClassLoader();
				thread.setContextClassLoader(loader);
				try {
					T bean = finder.get();
					this.source = () -> bean;
					return bean;
				}
				finally {
					thread.setContextClassLoader(before);
				}
			};
		}

		@Override
		public T get() {
			return this.source.get();
		}

	}

}
