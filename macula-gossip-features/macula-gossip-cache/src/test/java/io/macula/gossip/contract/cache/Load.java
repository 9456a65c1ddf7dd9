package io.macula.gossip.contract.cache;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What a read does after a cache miss.
 *
 * @param query reads the row, on the thread that begins the load
 * @param delay runs between the query and the end of the load
 */
record Load(Supplier<Integer> query, Runnable delay) {

	static final Executor NEW_THREAD = (task) -> new Thread(task).start();

	static Load of(Supplier<Integer> query) {
		return new Load(query, () -> {
		});
	}

	Integer run() {
		return finish(this.query.get());
	}

	/**
	 * Query the row now, and end the load on another thread.
	 */
	CompletableFuture<Integer> start() {
		Integer row = this.query.get();
		return CompletableFuture.supplyAsync(() -> finish(row), NEW_THREAD);
	}

	private Integer finish(Integer row) {
		this.delay.run();
		return row;
	}

}
