package io.macula.gossip.autoconfigure.leader;

import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.proxy.LeaderOnlyPostProcessor;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ExitCodeExceptionMapper;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.core.PriorityOrdered;

/**
 * Gives a command-line application the exit code that it would have if Spring Boot had
 * run its {@link LeaderOnly} runners itself. It comes before the other generators, which
 * may report the result of such a runner.
 */
final class StartUpExitCode implements ExitCodeGenerator, PriorityOrdered {

	private final LeaderOnlyPostProcessor jobs;

	private final GossipClusterService cluster;

	private final ObjectProvider<ExitCodeExceptionMapper> mappers;

	StartUpExitCode(LeaderOnlyPostProcessor jobs, GossipClusterService cluster,
			ObjectProvider<ExitCodeExceptionMapper> mappers) {
		this.jobs = jobs;
		this.cluster = cluster;
		this.mappers = mappers;
		jobs.mapFailuresWith(this::exitCodeOf);
	}

	/**
	 * {@code SpringApplication.exit} asks this before it closes the context. Only a
	 * command-line application calls that from its main thread. A runner that does so
	 * keeps the instance from becoming ready, and so from leading.
	 */
	@Override
	public int getExitCode() {
		if (Thread.currentThread().getName().equals("main") && this.cluster.isReady()) {
			this.jobs.awaitStartUpTasks();
		}
		return this.jobs.exitCode();
	}

	/**
	 * Follows {@code SpringApplication}, which wraps a runner's checked exception.
	 */
	private int exitCodeOf(Throwable thrown) {
		Throwable failure = (thrown instanceof RuntimeException || thrown instanceof Error) ? thrown
				: new IllegalStateException(thrown.getMessage(), thrown);
		IntStream mapped = this.mappers.orderedStream().mapToInt((mapper) -> mapper.getExitCode(failure));
		IntStream own = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.filter(ExitCodeGenerator.class::isInstance)
			.limit(1)
			.mapToInt((cause) -> ((ExitCodeGenerator) cause).getExitCode());
		return IntStream.concat(mapped, own).filter((code) -> code != 0).findFirst().orElse(1);
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
