package io.macula.gossip.message;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

import org.jspecify.annotations.Nullable;

/**
 * What a handler answers may be yet to come.
 */
public final class AsyncResults {

	private AsyncResults() {
	}

	/**
	 * Wait for an answer, if it has to be waited for.
	 * @param answer what a handler returned
	 * @return what that is, or completes with if it is a {@link CompletionStage}
	 * @throws Exception what it failed with
	 */
	public static @Nullable Object await(@Nullable Object answer) throws Exception {
		if (!(answer instanceof CompletionStage<?> stage)) {
			return answer;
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
