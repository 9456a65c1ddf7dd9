package io.macula.gossip;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A messenger that can delay a call to all instances while its node is joining. The call
 * would otherwise miss the instances that have not been found, and report no failure. It
 * is the messenger's task, because a decorator of the service passes that on.
 */
@Internal
public interface JoinDelay {

	/**
	 * Make a call once joining has ended, or half of the call's time is over.
	 * @param <T> the type of the result
	 * @param joining tells whether the node is still joining
	 * @param timeout the call's timeout
	 * @param call takes the time that is left
	 * @return the call's result
	 */
	<T> CompletableFuture<T> afterJoining(BooleanSupplier joining, Duration timeout,
			Function<Duration, CompletableFuture<T>> call);

}
