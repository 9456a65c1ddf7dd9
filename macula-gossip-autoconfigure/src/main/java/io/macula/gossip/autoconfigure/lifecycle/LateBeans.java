package io.macula.gossip.autoconfigure.lifecycle;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.Internal;
import io.macula.gossip.autoconfigure.lifecycle.LookUps.LookUp;
import io.macula.gossip.support.DeferredConverter;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractAutowireCapableBeanFactory;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Looks up the application's {@link ObservationRegistry}, Jackson mapper and converter,
 * which may need the starter's beans themselves.
 * <ol>
 * <li>The registry is not created before the singletons exist. Until then it is used only
 * if it is a finished singleton.
 * <li>The mapper is created with the first bean that can use it, because another thread
 * that used it first would wait for Spring's singleton lock. Only a cycle is tolerated.
 * It suspends further attempts while its bean is in creation. The next of our beans, the
 * node's start, a first use or the end of the singletons then resolves it.
 * <li>Another failure is tolerated, and logged once, if circular references are allowed
 * or the context lacks its {@code MessageSource} or {@code ServletContext}. With circular
 * references the order decides whether the application starts, so the registry is tried
 * early too.
 * </ol>
 * Thread-safe, without a lock that a look-up could hold against Spring's.
 */
@Internal
public class LateBeans implements SmartInitializingSingleton {

	static final String BEAN_NAME = "gossipLateBeans";

	private final LookUps conversion = new LookUps("the Jackson mapper or message converter");

	private final LookUps registries = new LookUps("the ObservationRegistry");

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
				this.conversion.<@Nullable GossipMessageConverter>add(() -> destroyedLater(provider.getIfUnique())));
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
		if (mayCreateMapper() && !this.conversion.hasCycle(this.beans::isCurrentlyInCreation)) {
			this.conversion.tryAll(toleratesFailures());
		}
		return this.converter;
	}

	/**
	 * Return what stands for the converter of the service's messages. The service
	 * converts nothing before it starts, so a post-processor that needs it creates no
	 * mapper. The look-up then follows the post-processors, before other beans can start
	 * the service.
	 */
	public GossipMessageConverter messageConverter() {
		if (!hasPostProcessors()) {
			this.beans.addSingletonCallback(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
					(multicaster) -> this.conversion.tryAll(true));
		}
		else if (!this.conversion.hasCycle(this.beans::isCurrentlyInCreation)) {
			this.conversion.tryAll(toleratesFailures());
		}
		return this.messageConverter;
	}

	/**
	 * Look up a mapper now if that is possible, and otherwise later.
	 * @return remembers the result
	 */
	public <T extends @Nullable Object> Supplier<T> mapper(Supplier<T> finder) {
		LookUp<T> lookUp = this.conversion.add(finder);
		if (mayCreateMapper() && !this.conversion.hasCycle(this.beans::isCurrentlyInCreation)) {
			lookUp.tryToResolve(toleratesFailures());
		}
		return lookUp;
	}

	/**
	 * Look up a registry once it may be created.
	 * @return gives a registry that records nothing while the real one does not exist
	 */
	public Supplier<ObservationRegistry> registry(Supplier<ObservationRegistry> finder) {
		LookUp<ObservationRegistry> lookUp = this.registries.add(finder);
		if (mayCreateRegistry()) {
			lookUp.tryToResolve(toleratesFailures());
		}
		Supplier<ObservationRegistry> finished = FinishedSingleton.of(this.beans, ObservationRegistry.class,
				ObservationRegistry.NOOP);
		AtomicBoolean tried = new AtomicBoolean();
		return () -> {
			// Only once during start-up, because a failure can discard a meter registry
			if (!lookUp.isResolved() && mayCreateRegistry() && (this.singletonsExist || !tried.getAndSet(true))) {
				// The message must not fail for its observation
				lookUp.tryToResolve(true);
			}
			return lookUp.isResolved() ? lookUp.get() : finished.get();
		};
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.conversion.resolveAll();
		this.registries.resolveAll();
		this.singletonsExist = true;
	}

	/**
	 * Resolve what messages need, because the node is about to start. Its threads would
	 * wait for Spring's singleton lock, while the thread that has the lock may wait for a
	 * response. Another thread that starts the node would wait in the same way, so it
	 * resolves nothing during start-up.
	 */
	public void beforeStart() {
		if (mayCreateBeans() && mayCreateMapper()) {
			this.conversion.tryAll(toleratesFailures());
		}
		if (mayCreateRegistry()) {
			this.registries.tryAll(toleratesFailures());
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
		return this.singletonsExist || (allowsCircularReferences() && mayCreateBeans() && hasPostProcessors());
	}

	private boolean hasPostProcessors() {
		return PostProcessors.areComplete(this.beans);
	}

	/**
	 * With circular references, a cycle can show as any failure, such as a null field. So
	 * can the lack of the {@code MessageSource}, which precedes the multicaster, or of
	 * the {@code ServletContext}.
	 */
	private boolean toleratesFailures() {
		boolean awaitsServletContext = !this.beans.isConfigurationFrozen()
				&& this.beans.getRegisteredScope("request") != null && !this.beans.containsSingleton("servletContext");
		return allowsCircularReferences() || awaitsServletContext
				|| !this.beans.containsSingleton(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME);
	}

	private boolean allowsCircularReferences() {
		return this.beans instanceof AbstractAutowireCapableBeanFactory factory && factory.isAllowCircularReferences();
	}

}
