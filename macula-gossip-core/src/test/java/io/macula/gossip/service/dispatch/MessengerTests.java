package io.macula.gossip.service.dispatch;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.MessageHandler;
import io.macula.gossip.distribution.Payload;
import io.macula.gossip.distribution.ResponseReader;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.Term;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.message.MessageObserver;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

/**
 * Tests for {@link Messenger}.
 */
class MessengerTests {

	private final CompletableFuture<Term> answer = new CompletableFuture<>();

	private final Messenger messenger = new Messenger("default", new MessageCodec(null), MessageObserver.NONE,
			Duration.ZERO, null);

	private final LinkLayer links = mock();

	private final CountDownLatch begun = new CountDownLatch(1);

	private final CountDownLatch released = new CountDownLatch(1);

	private final List<Object> handled = Collections.synchronizedList(new ArrayList<>());

	@BeforeEach
	void attach() {
		given(this.links.call(any(), any(), any(Payload.class), any(), any())).willAnswer((call) -> {
			ResponseReader<Object> reader = call.getArgument(4);
			CompletableFuture<Object> result = new CompletableFuture<>();
			result.whenComplete((value, failure) -> this.answer.cancel(false));
			this.answer.whenComplete((response, failure) -> reader.complete(result, response, failure));
			return result;
		});
		this.messenger.attach(this.links, MessageTrust.ALL);
	}

	@Test
	void whenCallIsAnsweredShouldDecodeTheReplyToAJavaValue() {
		CompletableFuture<Object> call = call();
		this.answer.complete(Term.of("text"));
		assertThat(call).isCompletedWithValue("text");
	}

	@Test
	void whenCallFailsShouldPropagateTheException() {
		CompletableFuture<Object> call = call();
		CallException failure = new CallException(CallException.Reason.TIMED_OUT, "for the test");
		this.answer.completeExceptionally(failure);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(call::join).withCause(failure);
	}

	@Test
	void cancellingTheReturnedFutureShouldCancelTheCall() {
		call().cancel(false);
		assertThat(this.answer).isCancelled();
	}

	@Test
	void handlerResultShouldBeEncodedOnlyForCallsAndNotForOneWayMessages() throws Exception {
		this.messenger.register("thing", (message) -> Thread.currentThread());
		MessageHandler handler = registered(this.links);
		NodeName sender = NodeName.of("b@127.0.0.1");
		for (Message.Kind kind : List.of(Message.Kind.PLAIN, Message.Kind.CAST)) {
			handler.handle(new Message(sender, kind, Term.of(1), true));
		}
		Message call = new Message(sender, Message.Kind.CALL, Term.of(1), true);
		assertThatIllegalArgumentException().isThrownBy(() -> handler.handle(call));
	}

	@Test
	void whenHandlerReturnsAFutureShouldReplyOnCompletion() throws Exception {
		this.messenger.register("thing", (message) -> CompletableFuture.supplyAsync(() -> message.body(int.class) + 1));
		MessageHandler handler = registered(this.links);
		Message call = new Message(NodeName.of("b@127.0.0.1"), Message.Kind.CALL, Term.of(1), false);
		assertThat(handler.handle(call)).isEqualTo(Term.of(2));
	}

	@Test
	void failedFutureFromAHandlerShouldCountAsAHandlerFailure() {
		this.messenger.register("thing", (message) -> CompletableFuture.failedFuture(new IOException("for the test")));
		MessageHandler handler = registered(this.links);
		Message call = new Message(NodeName.of("b@127.0.0.1"), Message.Kind.CALL, Term.of(1), false);
		assertThatIOException().isThrownBy(() -> handler.handle(call)).withMessage("for the test");
	}

	@Test
	void whenHandlerNameIsReservedShouldNeitherRegisterNorUnregisterAHandler() {
		assertThat(ReservedNames.ALL).containsExactlyInAnyOrder("macula_gossip", "net_kernel", "global_name_server",
				"macula_gossip_nobody", "macula_gossip_drained", "macula_gossip_peers", "macula_gossip_stalled");
		for (String name : ReservedNames.ALL) {
			assertThatIllegalArgumentException().isThrownBy(() -> this.messenger.register(name, (message) -> null))
				.withMessageContainingAll("'" + name + "'", "already registered");
			this.messenger.unregister(name);
		}
		verifyNoInteractions(this.links);
	}

	@Test
	void handlerShouldProcessOneMessageAtATimeEvenWhenTheLinkLayerIsReplaced() throws Exception {
		this.messenger.register("thing", this::handleOnceReleased);
		MessageHandler former = registered(this.links);
		LinkLayer next = mock();
		this.messenger.attach(next, MessageTrust.ALL);
		MessageHandler current = registered(next);
		Thread first = new Thread(() -> former.runBatch(() -> {
			handle(former, "first");
			handle(former, "second");
		}));
		Thread second = new Thread(() -> current.runBatch(() -> handle(current, "third")));
		first.start();
		this.begun.await();
		second.start();
		Awaitility.await("the second thread waits for the handler lock")
			.until(() -> second.getState() == Thread.State.TIMED_WAITING);
		this.released.countDown();
		first.join();
		second.join();
		assertThat(this.handled).containsExactly("first", "second", "third");
	}

	@Test
	void whenStoppedShouldNotHandleQueuedMessages() throws Exception {
		this.messenger.register("thing", (message) -> {
			handleOnceReleased(message);
			assertThat(awaitStopped(Duration.ofDays(1)))
				.as("a handler that stops the messenger does not wait for itself to finish")
				.isFalse();
			return null;
		});
		MessageHandler handler = registered(this.links);
		Thread thread = new Thread(() -> handler.runBatch(() -> {
			handle(handler, "first");
			handle(handler, "second");
		}));
		thread.start();
		this.begun.await();
		assertThat(awaitStopped(Duration.ofMillis(10))).isFalse();
		LinkLayer next = mock();
		this.messenger.startHandlers();
		this.messenger.attach(next, MessageTrust.ALL);
		this.released.countDown();
		thread.join();
		assertThat(awaitStopped(Duration.ofDays(1))).isTrue();
		assertThat(this.handled).as("restarting the messenger discards its queued messages").containsExactly("first");
	}

	@Test
	void whenHandlerIsUnregisteredShouldNotHandleQueuedMessages() {
		this.released.countDown();
		this.messenger.register("thing", this::handleOnceReleased);
		MessageHandler handler = registered(this.links);
		handle(handler, "first");
		this.messenger.unregister("thing");
		handle(handler, "second");
		assertThat(this.handled).containsExactly("first");
	}

	private @Nullable Object handleOnceReleased(GossipMessage message) throws InterruptedException {
		this.begun.countDown();
		this.released.await();
		this.handled.add(message.body());
		return null;
	}

	private boolean awaitStopped(Duration timeout) {
		return RegisteredHandler.awaitIdle(this.messenger.stopHandlers(), timeout);
	}

	private static MessageHandler registered(LinkLayer links) {
		ArgumentCaptor<MessageHandler> handler = ArgumentCaptor.captor();
		verify(links).register(eq("thing"), handler.capture());
		return handler.getValue();
	}

	private static void handle(MessageHandler handler, String text) {
		if (handler.isStopped()) {
			return;
		}
		try {
			handler.handle(new Message(NodeName.of("b@127.0.0.1"), Message.Kind.PLAIN, Term.of(text), true));
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void droppedMessageCountShouldIncludeMessagesDroppedBeforeARestart() {
		assertThat(
				new Messenger("default", new MessageCodec(null), MessageObserver.NONE, Duration.ZERO, null).statistics()
					.dropped())
			.isZero();
		given(this.links.droppedMessages()).willReturn(3L);
		this.messenger.detach();
		given(this.links.droppedMessages()).willReturn(4L);
		assertThat(this.messenger.statistics().dropped()).isEqualTo(4);
		LinkLayer next = mock();
		this.messenger.attach(next, MessageTrust.ALL);
		given(next.droppedMessages()).willReturn(2L);
		assertThat(this.messenger.statistics().dropped()).isEqualTo(6);
	}

	private CompletableFuture<Object> call() {
		return this.messenger.call(NodeName.of("b@127.0.0.1"), "process", 1, Duration.ofDays(100_000));
	}

}
