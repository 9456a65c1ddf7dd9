package io.macula.gossip.membership;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/**
 * Limits the duration of each jqwik try (one execution of a property test). JUnit
 * Jupiter's timeouts do not apply to jqwik. A try that times out fails the test. Its
 * thread cannot be stopped, so all later tries fail immediately.
 */
public final class TryTimeout implements AroundTryHook {

	private static final Duration LIMIT = Duration.ofSeconds(30);

	private static volatile AssertionError expired;

	@Override
	public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor aTry, List<Object> parameters)
			throws Exception {
		if (expired != null) {
			return TryExecutionResult.falsified(expired);
		}
		FutureTask<TryExecutionResult> task = new FutureTask<>(() -> aTry.execute(parameters));
		Thread thread = new Thread(task, "try of " + context.label());
		thread.setDaemon(true);
		thread.start();
		try {
			return task.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
		}
		catch (TimeoutException ex) {
			expired = new AssertionError("Timed out after %d s: %s".formatted(LIMIT.toSeconds(), thread.getName()));
			expired.setStackTrace(thread.getStackTrace());
			return TryExecutionResult.falsified(expired);
		}
	}

	@Override
	public PropagationMode propagateTo() {
		return PropagationMode.ALL_DESCENDANTS;
	}

}
