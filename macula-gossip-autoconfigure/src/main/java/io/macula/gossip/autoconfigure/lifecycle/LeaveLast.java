package io.macula.gossip.autoconfigure.lifecycle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadPoolExecutor;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.feature.ShutdownParticipant;
import io.macula.gossip.service.ServiceHooks;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Keeps the links of a closing context until its message listeners and executors have
 * stopped, so that their last evictions and events are still sent. Used by the thread
 * that closes the context.
 */
@Internal
public class LeaveLast implements SmartLifecycle, SmartApplicationListener {

	private static final String AFTER_EXECUTORS = "gossipLeaveAfterExecutors";

	private final ApplicationContext context;

	private final ConfigurableListableBeanFactory beans;

	/**
	 * The stop calls taken over from Spring, in order.
	 */
	private final List<Runnable> stops = new CopyOnWriteArrayList<>();

	public LeaveLast(ApplicationContext context, ConfigurableListableBeanFactory beans) {
		this.context = context;
		this.beans = beans;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return ContextClosedEvent.class.isAssignableFrom(type);
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/**
	 * Run early, because a listener that throws keeps the event from the later ones.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE + 1;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event.getSource() == this.context) {
			singletons(GossipClusterService.class).values().forEach(this::takeOver);
		}
	}

	private void takeOver(GossipClusterService service) {
		if (!service.isRunning() || !ServiceHooks.leaveLate(service)) {
			return;
		}
		for (ShutdownParticipant participant : participants()) {
			Runnable step = participant.takeOver(service);
			if (step != null) {
				this.stops.add(step);
			}
		}
		this.stops.add(service::stop);
	}

	@Override
	public void start() {
	}

	@Override
	public boolean isRunning() {
		return !this.stops.isEmpty();
	}

	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

	/**
	 * Leave now, unless Spring waits for an executor only when it destroys it, as with
	 * {@code await-termination} or virtual threads, or a {@code @LeaderOnly} job is still
	 * running, which its executor's destruction interrupts. Spring destroys the latest
	 * registration first, and a bean's dependents before the bean. So those executors are
	 * destroyed, then the node leaves, and then the other beans are destroyed.
	 */
	@Override
	public void stop() {
		Runnable[] steps = this.stops.toArray(Runnable[]::new);
		this.stops.clear();
		// A pool that is still running and busy has await-termination, and cuts nothing
		// off
		if (activeExecutors(false).stream().noneMatch((name) -> mayRunAJob(this.beans.getSingleton(name)))) {
			participants().forEach(ShutdownParticipant::destroyingExecutors);
		}
		boolean jobs = participants().stream().anyMatch(ShutdownParticipant::hasRunningJobs);
		List<String> executors = activeExecutors(jobs);
		if ((jobs || !executors.isEmpty()) && this.beans instanceof DefaultSingletonBeanRegistry registry) {
			registry.registerDisposableBean(AFTER_EXECUTORS, () -> Teardown.run(steps));
			executors.forEach((executor) -> registry.registerDependentBean(AFTER_EXECUTORS, executor));
		}
		else {
			Teardown.run(steps);
		}
	}

	/**
	 * Return the executors in the order in which Spring destroys them, the newest first.
	 * A scheduler's job can then still use an older executor.
	 */
	private List<String> activeExecutors(boolean jobs) {
		List<String> names = new ArrayList<>();
		for (String name : this.beans.getSingletonNames()) {
			Object bean = this.beans.getSingleton(name);
			if (bean instanceof SimpleAsyncTaskExecutor
					|| (bean instanceof ExecutorConfigurationSupport executor && executor.isRunning())
					|| (jobs && mayRunAJob(bean))) {
				names.add(name);
			}
		}
		Collections.reverse(names);
		return names;
	}

	/**
	 * An idle executor stays, because the beans that use it would be destroyed with it.
	 */
	private static boolean mayRunAJob(@Nullable Object bean) {
		return (bean instanceof ThreadPoolTaskScheduler scheduler && scheduler.getActiveCount() > 0)
				|| (bean instanceof ThreadPoolTaskExecutor executor && executor.getActiveCount() > 0)
				|| (bean instanceof ThreadPoolExecutor pool && pool.getActiveCount() > 0);
	}

	private List<ShutdownParticipant> participants() {
		return singletons(ShutdownParticipant.class).values()
			.stream()
			.sorted(Comparator.comparing(ShutdownParticipant::shutdownStage))
			.toList();
	}

	private <T> Map<String, T> singletons(Class<T> type) {
		return this.beans.getBeansOfType(type, false, false);
	}

}
