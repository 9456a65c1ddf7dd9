package io.macula.gossip.distribution;

import java.util.concurrent.CompletableFuture;

import io.macula.gossip.CallException;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * Converts the response to a call into what the caller asked for.
 *
 * @param <T> the type that the caller asked for
 */
@FunctionalInterface
public interface ResponseReader<T extends @Nullable Object> {

	/**
	 * Convert a response.
	 * @param response the response
	 * @return the value
	 * @throws CallException if it cannot be converted
	 */
	T read(Term response) throws CallException;

	/**
	 * Complete the caller's future on this thread, which runs the caller's callbacks.
	 * @param result the caller's future
	 * @param response the response; ignored if the call failed
	 * @param failure why the call failed, or {@code null}
	 */
	default void complete(CompletableFuture<T> result, Term response, @Nullable Throwable failure) {
		if (failure != null) {
			result.completeExceptionally(failure);
			return;
		}
		try {
			result.complete(read(response));
		}
		catch (CallException | RuntimeException | Error ex) {
			result.completeExceptionally(ex);
		}
	}

}
