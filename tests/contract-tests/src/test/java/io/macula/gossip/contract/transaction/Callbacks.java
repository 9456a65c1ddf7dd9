package io.macula.gossip.contract.transaction;

import reactor.core.publisher.Mono;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Registers an application's callbacks with the current transaction.
 */
final class Callbacks {

	private Callbacks() {
	}

	static void register(Place place, Runnable work) {
		TransactionSynchronizationManager.registerSynchronization(new Blocking(place, work));
	}

	static Mono<Void> register(Place place, Mono<Void> work) {
		return org.springframework.transaction.reactive.TransactionSynchronizationManager.forCurrentTransaction()
			.doOnNext((manager) -> manager.registerSynchronization(new Reactive(place, work)))
			.then();
	}

	private record Blocking(Place place, Runnable work) implements TransactionSynchronization {

		@Override
		public void beforeCommit(boolean readOnly) {
			at(Place.BEFORE_COMMIT_CALLBACK);
		}

		@Override
		public void beforeCompletion() {
			at(Place.BEFORE_COMPLETION_CALLBACK);
		}

		@Override
		public void afterCommit() {
			at(Place.AFTER_COMMIT_CALLBACK);
		}

		@Override
		public void afterCompletion(int status) {
			at(Place.AFTER_COMPLETION_CALLBACK);
		}

		private void at(Place reached) {
			if (reached == this.place) {
				this.work.run();
			}
		}

	}

	private record Reactive(Place place,
			Mono<Void> work) implements org.springframework.transaction.reactive.TransactionSynchronization {

		@Override
		public Mono<Void> beforeCommit(boolean readOnly) {
			return at(Place.BEFORE_COMMIT_CALLBACK);
		}

		@Override
		public Mono<Void> beforeCompletion() {
			return at(Place.BEFORE_COMPLETION_CALLBACK);
		}

		@Override
		public Mono<Void> afterCommit() {
			return at(Place.AFTER_COMMIT_CALLBACK);
		}

		@Override
		public Mono<Void> afterCompletion(int status) {
			return at(Place.AFTER_COMPLETION_CALLBACK);
		}

		private Mono<Void> at(Place reached) {
			return (reached == this.place) ? this.work : Mono.empty();
		}

	}

}
