package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.gate.DeclaredJob;
import io.macula.gossip.reactive.ReactiveMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * One {@link LeaderOnly} method of one bean. Immutable, and equal only to itself, because
 * a prototype's beans have the same name.
 */
public final class Job {

	private final String name;

	private final Triggers triggers;

	private final @Nullable ReactiveMethod reactive;

	private final @Nullable ListenerMethod listener;

	private final boolean async;

	public Job(String bean, Method method, ConfigurableListableBeanFactory beans) {
		this.name = Stream.of(method.getParameterTypes())
			.limit(ReactiveMethod.parameterCount(method))
			.map(Class::getSimpleName)
			.collect(Collectors.joining(",", bean + "." + method.getName() + "(", ")"));
		this.triggers = Triggers.of(method, beans);
		this.reactive = ReactiveMethod.of(method).orElse(null);
		this.listener = ListenerMethod.of(method);
		this.async = ListenerMethod.isAsync(method);
	}

	/**
	 * Describe a plain method that is no listener.
	 */
	public Job(String name, Triggers triggers) {
		this.name = name;
		this.triggers = triggers;
		this.reactive = null;
		this.listener = null;
		this.async = false;
	}

	/**
	 * Return the name by which all instances know this job.
	 */
	public String name() {
		return this.name;
	}

	Triggers triggers() {
		return this.triggers;
	}

	@Nullable ReactiveMethod reactive() {
		return this.reactive;
	}

	@Nullable ListenerMethod listener() {
		return this.listener;
	}

	boolean isAsync() {
		return this.async;
	}

	/**
	 * Describe this job for the other instances, unless only the application calls it.
	 */
	public Optional<DeclaredJob> declaration() {
		boolean startUpTask = this.triggers.startUpCall() || this.triggers.once();
		return (startUpTask || this.triggers.recurring()) ? Optional.of(new DeclaredJob(this.name, startUpTask))
				: Optional.empty();
	}

}
