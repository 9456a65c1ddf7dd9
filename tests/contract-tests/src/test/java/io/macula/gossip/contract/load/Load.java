package io.macula.gossip.contract.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.support.InlineMessageHandler;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The ways in which an application uses up what it shares with the starter's features.
 */
enum Load {

	/** Fills the link's send queue, as a file transfer over a slow network does. */
	TRANSFER {

		@Override
		Runnable begin(Instance from, Instance to) {
			CompletableFuture<Object> released = new CompletableFuture<>();
			to.service().getMessenger().register("parts", new SlowNetwork(released));
			Awaitility.await("the send queue stays full")
				.during(Duration.ofMillis(300))
				.until(() -> fill(from, to, new byte[1024 * 1024]) + fill(from, to, new byte[1024])
						+ fill(from, to, new byte[0]) == 0);
			return () -> released.complete(true);
		}

		private int fill(Instance from, Instance to, byte[] part) {
			int sent = 0;
			while (from.service().getMessenger().send(to.name(), "parts", part)) {
				sent++;
			}
			return sent;
		}

	},

	/** Reaches the limit on pending calls, at handlers that hang. */
	PENDING_CALLS {

		@Override
		Runnable begin(Instance from, Instance to) {
			CompletableFuture<Object> released = new CompletableFuture<>();
			GossipMessenger messenger = from.service().getMessenger();
			for (int i = 0; i < HANDLERS; i++) {
				to.service().getMessenger().register("hangs-" + i, (message) -> released.get());
			}
			List<CompletableFuture<?>> calls = new ArrayList<>();
			// The starter's own calls can hold a permit for a moment
			Awaitility.await("the limit on calls is reached").until(() -> {
				while (calls.size() < MAX_CALLS) {
					CompletableFuture<?> call = messenger.call(to.name(), "hangs-" + calls.size() % HANDLERS, 1,
							LONGEST);
					if (call.isDone()) {
						return false;
					}
					calls.add(call);
				}
				return true;
			});
			assertRefused(messenger.call(to.name(), "hangs-0", 1, LONGEST));
			return () -> {
				calls.forEach((call) -> call.cancel(false));
				released.complete(null);
			};
		}

	},

	/** Can start no thread, and has none left for responses. */
	NO_THREADS {

		@Override
		Runnable begin(Instance from, Instance to) {
			CompletableFuture<Object> released = new CompletableFuture<>();
			Semaphore responses = new Semaphore(0);
			to.service().getMessenger().register("responds", (message) -> {
				responses.acquire();
				return true;
			});
			from.threads().begin();
			// Block the idle threads in callbacks, until a response finds none
			Awaitility.await("no thread is left for a response").atMost(Duration.ofSeconds(20)).until(() -> {
				CompletableFuture<Boolean> refused = new CompletableFuture<>();
				from.service().getMessenger().call(to.name(), "responds", 1, LONGEST).whenComplete((value, failure) -> {
					refused.complete(failure != null);
					if (failure == null) {
						released.join();
					}
				});
				responses.release();
				return refused.get();
			});
			return () -> {
				from.threads().end();
				released.complete(null);
			};
		}

	},

	/** Fills the queue of a handler that is stuck. */
	BACKLOG {

		@Override
		Runnable begin(Instance from, Instance to) {
			CompletableFuture<Object> released = new CompletableFuture<>();
			to.service().getMessenger().register("stuck", (message) -> released.get());
			byte[] part = new byte[1024];
			Awaitility.await("the handler's queue is full").until(() -> {
				for (int i = 0; i < 200; i++) {
					from.service().getMessenger().send(to.name(), "stuck", part);
				}
				return to.service().getMessageStatistics().dropped() > 0;
			});
			return () -> released.complete(null);
		}

	},

	/** Publishes more events at once than a channel queues. */
	BURST {

		@Override
		Runnable begin(Instance from, Instance to) {
			ClusterEventPublisher publisher = from.context().getBean(ClusterEventPublisher.class);
			Instance.Filler filler = new Instance.Filler("x".repeat(64 * 1024));
			for (int i = 0; i < FILLERS; i++) {
				publisher.publish(filler);
			}
			return () -> {
			};
		}

	};

	/** How many events {@link #BURST} publishes. */
	static final int FILLERS = 400;

	private static final int MAX_CALLS = 10_000;

	/** Enough that no handler's queue overflows. */
	private static final int HANDLERS = 16;

	private static final Duration LONGEST = Duration.ofSeconds(90);

	/**
	 * Begin the load, and wait until it has reached its limit.
	 * @return ends the load; may be run again
	 */
	abstract Runnable begin(Instance from, Instance to);

	static void assertRefused(CompletableFuture<?> call) {
		assertThat(call).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.havingCause()
			.isInstanceOfSatisfying(CallException.class,
					(failure) -> assertThat(failure.getReason()).isEqualTo(CallException.Reason.TOO_MANY));
	}

	/**
	 * Holds up the link's reader, so that the sender's queue does not empty by chance.
	 */
	private record SlowNetwork(CompletableFuture<Object> released) implements InlineMessageHandler {

		@Override
		public Object tryHandle(GossipMessage message) {
			return this.released.join();
		}

		@Override
		public Object handle(GossipMessage message) {
			return true;
		}

	}

}
