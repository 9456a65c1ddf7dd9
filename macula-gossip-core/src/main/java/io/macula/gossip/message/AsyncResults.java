package io.macula.gossip.message;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

import org.jspecify.annotations.Nullable;

/**
 * Unwraps the result of a message handler, which may be asynchronous.
 */
public final class AsyncResults {

	private AsyncResults() {
	}

	/**
	 * Return a handler's result, waiting for it if it is asynchronous.
	 * @param result the handler's return value
	 * @return that value, or its result if it is a {@link CompletionStage}
	 * @throws Exception the exception that the stage failed with
	 */
	public static @Nullable Object await(@Nullable Object result) throws Exception {
		if (!(result instanceof CompletionStage<?> stage)) {
			return result;
		}
		try {
			return stage.toCompletableFuture().get();
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw (ex.getCause() instanceof Exception cause) ? cause : ex;
		}
	}

}
