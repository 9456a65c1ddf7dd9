package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.reactive.ReactiveMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Identifies one {@link LeaderOnly} method of one bean across the instances. It also
 * tracks whether its catch-up run is in progress, so that no regular call runs beside
 * that. Thread-safe.
 */
public final class Job {

	private final String name;

	private final @Nullable FirstRun firstRun;

	private final @Nullable ReactiveMethod reactive;

	private final @Nullable ListenerMethod listener;

	private boolean async;

	private CatchingUp catchingUp = CatchingUp.NO;

	Job(String bean, Method method, ConfigurableListableBeanFactory beans) {
		this(Stream.of(method.getParameterTypes())
			.limit(ReactiveMethod.parameterCount(method))
			.map(Class::getSimpleName)
			.collect(Collectors.joining(",", bean + "." + method.getName() + "(", ")")),
				FirstRun.of(method, beans).orElse(null), ReactiveMethod.of(method).orElse(null),
				ListenerMethod.of(method));
		this.async = ListenerMethod.isAsync(method);
	}

	public Job(String name, @Nullable FirstRun firstRun, @Nullable ReactiveMethod reactive,
			@Nullable ListenerMethod listener) {
		this.listener = listener;
		this.name = name;
		this.firstRun = firstRun;
		this.reactive = reactive;
	}

	@Nullable ReactiveMethod reactive() {
		return this.reactive;
	}

	/**
	 * Return the name by which all instances know this job.
	 */
	String name() {
		return this.name;
	}

	/**
	 * Return how its first run is caught up, or {@code null} if it is not.
	 */
	@Nullable FirstRun firstRun() {
		return this.firstRun;
	}

	@Nullable ListenerMethod listener() {
		return this.listener;
	}

	boolean isStartUpTask() {
		return this.firstRun != null && !this.firstRun.recurring();
	}

	boolean isAsync() {
		return this.async;
	}

	/**
	 * Return whether a call is the start-up task, and not a cron run of the same method.
	 */
	boolean isStartUpRun(Caller caller) {
		return isStartUpTask() && !isCronRun(caller);
	}

	/**
	 * A method with a period as well has triggers that cannot be told apart.
	 */
	boolean isCronRun(Caller caller) {
		return caller == Caller.TRIGGER && (this.firstRun == null || !this.firstRun.scheduled());
	}

	/**
	 * The next call stands for the first run.
	 */
	synchronized void beginCatchingUp() {
		this.catchingUp = CatchingUp.CALLING;
	}

	/**
	 * Return whether a regular call may proceed. None does beside a catch-up run.
	 */
	synchronized boolean admit() {
		if (this.catchingUp == CatchingUp.CALLING) {
			this.catchingUp = CatchingUp.RUNNING;
			return true;
		}
		return this.catchingUp == CatchingUp.NO;
	}

	synchronized boolean isCatchingUp() {
		return this.catchingUp == CatchingUp.RUNNING;
	}

	synchronized void endCatchingUp() {
		this.catchingUp = CatchingUp.NO;
	}

	private enum CatchingUp {

		NO, CALLING, RUNNING

	}

}
