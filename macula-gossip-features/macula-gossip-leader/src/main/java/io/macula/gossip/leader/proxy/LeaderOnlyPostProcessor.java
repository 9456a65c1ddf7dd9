package io.macula.gossip.leader.proxy;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.Internal;
import io.macula.gossip.feature.MethodAnnotations;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.gate.DeclaredJob;
import io.macula.gossip.leader.job.CallsInProgress;
import io.macula.gossip.leader.job.Job;
import io.macula.gossip.leader.job.JobInvoker;
import io.macula.gossip.leader.job.JobStatistics;
import io.macula.gossip.leader.job.RunCounters;
import io.macula.gossip.leader.job.ScopedJobBeans;
import io.macula.gossip.leader.job.Triggers;
import io.macula.gossip.leader.task.TrackingScheduler;
import io.macula.gossip.reactive.ReactiveMethod;
import io.macula.gossip.support.Standalone;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.KotlinDetector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Proxies the beans that have {@link LeaderOnly} methods, checks those methods, and
 * declares them to the election. It owns the {@link JobInvoker}, and installs the
 * {@link TrackingScheduler}.
 */
@Internal
public final class LeaderOnlyPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
		implements DestructionAwareBeanPostProcessor, SmartInitializingSingleton,
		ApplicationListener<LeadershipGrantedEvent>, DisposableBean {

	private static final Pointcut POINTCUT = new AnnotationMatchingPointcut(null, LeaderOnly.class, true);

	private final ConfigurableApplicationContext context;

	private final ScopedJobBeans scoped;

	private final JobStatistics statistics = new JobStatistics();

	private final CallsInProgress running = new CallsInProgress();

	private final Set<Class<?>> scanned = ConcurrentHashMap.newKeySet();

	/** The jobs that were found before the leadership could be looked up. */
	private final Queue<Consumer<JobInvoker>> found = new ConcurrentLinkedQueue<>();

	private final Set<String> otherMethods = ConcurrentHashMap.newKeySet();

	/** Whether Spring has passed a bean to this post-processor. */
	private final AtomicBoolean registered = new AtomicBoolean();

	private volatile ToIntFunction<Throwable> exitCodes = (failure) -> 1;

	private volatile boolean instantiated;

	private volatile boolean hasJobs;

	/** Created only if there is a job. */
	private volatile @Nullable JobInvoker calls;

	public LeaderOnlyPostProcessor(ConfigurableApplicationContext context) {
		this.context = context;
		this.scoped = new ScopedJobBeans(context.getBeanFactory());
		// Replaced in each proxy by an advisor that knows the bean's name
		this.advisor = advisorFor("", Map.of());
		setProxyTargetClass(true);
		// A skipped method opens no transaction
		setBeforeExistingAdvisors(true);
		// The scheduler must get the proxy
		setOrder(Ordered.LOWEST_PRECEDENCE - 1);
	}

	private Advisor advisorFor(String bean, Map<Method, Job> jobs) {
		return new DefaultPointcutAdvisor(POINTCUT, new LeaderOnlyInterceptor(jobs,
				(method) -> new Job(bean, method, this.context.getBeanFactory()), this::calls));
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.instantiated = true;
		if (this.hasJobs && Standalone.isRequested(this.context.getEnvironment())) {
			// The first call may be in a destroy method, which can look up no bean
			calls().jobs().findGate();
		}
		trackTasks();
		declareJobs();
	}

	/**
	 * Spring schedules the tasks once the context is refreshed. A standalone instance
	 * skips none, so its scheduler stays as it is.
	 */
	private void trackTasks() {
		ConfigurableListableBeanFactory beans = this.context.getBeanFactory();
		if (Triggers.isSchedulingEnabled(beans) && !Standalone.isRequested(this.context.getEnvironment())
				&& hasLeadership() && (this.hasJobs || hasLazyJobs(beans))) {
			TrackingScheduler.install(beans, calls().jobs().tasks());
		}
	}

	private boolean hasLazyJobs(ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanNamesForType(Object.class, true, false))
			.filter((name) -> !beans.containsSingleton(name))
			.map((name) -> beans.getType(name, false))
			.anyMatch((type) -> type != null && isEligible(type));
	}

	private boolean hasLeadership() {
		return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.context, Leadership.class, true,
				false).length > 0;
	}

	private void declareJobs() {
		for (Consumer<JobInvoker> declaration = this.found.poll(); declaration != null; declaration = this.found
			.poll()) {
			declaration.accept(calls());
		}
	}

	/**
	 * Return how many calls were skipped.
	 * @return a number that never falls
	 */
	public long skippedRuns() {
		JobInvoker calls = this.calls;
		return (calls != null) ? calls.jobs().skipped() : 0;
	}

	/**
	 * Pass on the counters of each job, including those that are found later.
	 * @param observer takes each at least once
	 */
	public void observeRuns(Consumer<RunCounters> observer) {
		this.statistics.observe(observer);
	}

	@Override
	public void onApplicationEvent(LeadershipGrantedEvent event) {
		JobInvoker calls = this.calls;
		if (calls != null) {
			calls.jobs().step();
		}
	}

	@Override
	public boolean requiresDestruction(Object bean) {
		return isEligible(AopProxyUtils.ultimateTargetClass(bean));
	}

	@Override
	public void postProcessBeforeDestruction(Object bean, String name) {
		this.scoped.destroyed(name, bean);
		JobInvoker calls = this.calls;
		if (calls != null) {
			calls.jobs().forget(ScopedJobBeans.targetOf(bean));
		}
	}

	/**
	 * Return the jobs that are in progress.
	 * @return the same object each time
	 */
	public CallsInProgress runningJobs() {
		return this.running;
	}

	/**
	 * Wait until the first election and the start-up tasks that this instance owes have
	 * ended.
	 */
	public void awaitStartUpTasks() {
		JobInvoker calls = this.calls;
		if (calls != null) {
			calls.awaitStartUpTasks();
		}
	}

	/**
	 * Return the exit code of the first start-up task that has failed.
	 * @return 0 if none has
	 */
	public int exitCode() {
		JobInvoker calls = this.calls;
		return (calls != null) ? calls.startUpExitCode() : 0;
	}

	/**
	 * Set the exit code for the failure of a start-up task.
	 * @param exitCodes returns a code other than 0
	 */
	public void mapFailuresWith(ToIntFunction<Throwable> exitCodes) {
		this.exitCodes = exitCodes;
	}

	@Override
	public void destroy() {
		JobInvoker calls = this.calls;
		if (calls != null) {
			calls.close();
		}
	}

	private synchronized JobInvoker calls() {
		JobInvoker calls = this.calls;
		if (calls == null) {
			calls = new JobInvoker(this.context, this.statistics, this.running,
					(failure) -> this.exitCodes.applyAsInt(failure));
			this.calls = calls;
		}
		return calls;
	}

	@Override
	protected boolean isEligible(Class<?> type) {
		// Looking at every method of Spring Boot's beans would slow down start-up
		return !type.getName().startsWith("org.springframework.boot.")
				&& !type.getName().startsWith("org.springframework.web.")
				&& MethodAnnotations.isPresent(type, LeaderOnly.class) && super.isEligible(type);
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (this.registered.compareAndSet(false, true)) {
			checkEarlyBeans();
		}
		return bean;
	}

	private void checkEarlyBeans() {
		if (!Standalone.isRequested(this.context.getEnvironment()) && BeanFactoryUtils
			.beanNamesForTypeIncludingAncestors(this.context, GossipClusterService.class, true, false).length > 0) {
			EarlyBeans.check(this.context.getBeanFactory(), this::isEligible);
		}
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
		String beanName = ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
		Map<Method, Job> jobs = new HashMap<>();
		if (isEligible(type)) {
			this.hasJobs = true;
			boolean standalone = Standalone.isRequested(this.context.getEnvironment());
			// Kotlin copies the annotation to a synthetic static method
			ReflectionUtils.doWithMethods(type, (method) -> {
				check(type, method);
				Method specific = AopUtils.getMostSpecificMethod(method, type);
				Job job = jobs.computeIfAbsent(specific,
						(key) -> new Job(beanName, key, this.context.getBeanFactory()));
				if (!standalone) {
					BypassedMethods.check(type, method, definitionOf(name));
					RoutedMethods.check(job.name(), specific);
					ClusterEventListeners.check(job.name(), type, specific);
					SchedulerLocks.check(job.name(), specific, this.context.getBeanFactory());
				}
				// A meter that exists from the start shows a job that never succeeds
				this.statistics.of(job);
				DeclaredJob declared = job.declaration().orElse(null);
				if (declared != null) {
					this.found.add((calls) -> calls.jobs().declare(declared));
				}
				else if (!standalone && this.otherMethods.add(job.name())) {
					this.found.add((calls) -> calls.declareOther(job.name()));
				}
			}, (method) -> !method.isSynthetic() && AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class));
			if (!standalone && this.scanned.add(type)) {
				SelfCalls.warnAbout(ClassUtils.getUserClass(type));
			}
			if (this.instantiated) {
				declareJobs();
			}
		}
		Object result = super.postProcessAfterInitialization(bean, name);
		Advisor shared = Objects.requireNonNull(this.advisor);
		if (result instanceof Advised advised && advised.indexOf(shared) >= 0) {
			this.scoped.created(name, result);
			advised.replaceAdvisor(shared, advisorFor(beanName, jobs));
		}
		return result;
	}

	private @Nullable BeanDefinition definitionOf(String bean) {
		ConfigurableListableBeanFactory beans = this.context.getBeanFactory();
		BeanDefinition definition = beans.containsBeanDefinition(bean) ? beans.getMergedBeanDefinition(bean) : null;
		// The product of a factory bean gets no callbacks
		return (definition != null && !beans.isFactoryBean(bean)) ? definition : null;
	}

	private void check(Class<?> type, Method method) {
		String name = ClassUtils.getQualifiedMethodName(method, type);
		if (!hasLeadership()) {
			throw noLeadership(name);
		}
		int modifiers = method.getModifiers();
		Optional<ReactiveMethod> reactive = ReactiveMethod.of(method);
		Assert.state(reactive.isPresent() || !KotlinDetector.isSuspendingFunction(method),
				() -> "The @LeaderOnly method %s is a suspend function. %s".formatted(name,
						ReactiveMethod.SUSPEND_ADVICE));
		Assert.state(method.getReturnType() == void.class || reactive.filter(ReactiveMethod::mayBeEmpty).isPresent(),
				() -> "The @LeaderOnly method %s must return void, Unit or a Mono, because it has no result when it is skipped."
					.formatted(name));
		Assert.state(
				!Modifier.isPrivate(modifiers) && !Modifier.isStatic(modifiers)
						&& !Modifier.isFinal(modifiers | type.getModifiers()),
				() -> "The @LeaderOnly method %s cannot be intercepted. It must not be private, static or final, nor in a final class."
					.formatted(name));
	}

	private GossipConfigurationException noLeadership(String method) {
		Environment environment = this.context.getEnvironment();
		String problem = "The method %s is @LeaderOnly, but ".formatted(method);
		if (environment.containsProperty("macula.gossip.enabled")
				&& !environment.getProperty("macula.gossip.enabled", Boolean.class, false)) {
			return new GossipConfigurationException("enabled",
					problem + "macula.gossip.enabled=false turns leadership off.",
					"Remove macula.gossip.enabled=false. Then set macula.gossip.standalone=true to run the method without a cluster, or macula.gossip.leader.enabled=true to elect a leader.");
		}
		if (Standalone.isRequested(environment)
				|| environment.getProperty("macula.gossip.leader.enabled", Boolean.class, false)) {
			return new GossipConfigurationException("leader.enabled", problem + "there is no Leadership bean.",
					AotDetector.useGeneratedArtifacts()
							? "Set macula.gossip.leader.enabled=true for AOT processing too, as in application.properties."
							: "Leadership needs one GossipClusterService bean. Do not exclude GossipAutoConfiguration, and mark one of several services @Primary.");
		}
		return new GossipConfigurationException("leader.enabled", problem + "leadership is disabled.",
				"Set macula.gossip.leader.enabled=true to elect a leader, or macula.gossip.standalone=true to run the method without a cluster, as in tests.");
	}

}
