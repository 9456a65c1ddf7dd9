package io.macula.gossip.event;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

/**
 * A future that learns when a thread begins to wait for it. Thread-safe.
 *
 * @param <T> the type of the result
 */
abstract class AwaitedFuture<T extends @Nullable Object> extends CompletableFuture<T> {

	abstract void prepareToWait();

	@Override
	public T join() {
		prepareToWait();
		return super.join();
	}

	@Override
	public T get() throws InterruptedException, ExecutionException {
		prepareToWait();
		return super.get();
	}

	@Override
	public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
		prepareToWait();
		return super.get(timeout, unit);
	}

}
