package io.macula.gossip.contract.cache;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A call on another thread that has queried its row, and ends only when the test allows
 * it.
 */
final class HeldLoad implements AutoCloseable {

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	private final CompletableFuture<Integer> result;

	HeldLoad(Supplier<Integer> query, Function<Load, Integer> call) {
		CompletableFuture<Void> queried = new CompletableFuture<>();
		Load load = new Load(query, () -> {
			queried.complete(null);
			this.released.join();
		});
		this.result = CompletableFuture.supplyAsync(() -> call.apply(load), Load.NEW_THREAD);
		assertThat(CompletableFuture.anyOf(queried, this.result)).succeedsWithin(VersionedInstance.TIMEOUT);
		assertThat(queried).as("the call has begun its load").isDone();
	}

	/**
	 * Let the load end, and wait until the call has returned.
	 */
	@Override
	public void close() {
		this.released.complete(null);
		assertThat(this.result).succeedsWithin(VersionedInstance.TIMEOUT);
	}

}
