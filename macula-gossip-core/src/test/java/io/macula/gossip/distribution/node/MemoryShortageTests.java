package io.macula.gossip.distribution.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.link.Dial;
import io.macula.gossip.distribution.link.IncomingHandshake;
import io.macula.gossip.distribution.link.Link;
import io.macula.gossip.distribution.link.LinkTable;
import io.macula.gossip.distribution.link.ListenerThread;
import io.macula.gossip.distribution.link.SilentLink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link LinkTable} recovers from an {@link OutOfMemoryError} that is thrown
 * while a connection attempt or a link is being cleaned up.
 */
@Timeout(30)
class MemoryShortageTests {

	private static final NodeName PEER = NodeName.of("a@host");

	private final LinkEvents events = new LinkEvents();

	private final ListenerThread listener = new ListenerThread(this.events);

	private final LinkTable table = new LinkTable(NodeName.of("m@host"), 2, 2, this.listener, System::nanoTime);

	@BeforeEach
	void start() {
		this.listener.start(new OwnedThreads(Thread::new), "listener");
	}

	@AfterEach
	void stop() {
		this.listener.close();
	}

	@Test
	void connectionAttemptThatNeverReportsAResultShouldNotBlockTheNextAttempt() {
		Dial ended = new Dial(PEER, null);
		this.table.offer(ended);
		ended.end();
		Dial overdue = new Dial(PEER, null);
		assertThat(this.table.offer(overdue)).isTrue();
		overdue.setTimeout(new CompletableFuture<>());
		assertThat(this.table.offer(new Dial(PEER, null))).isFalse();
		overdue.setTimeout(CompletableFuture.completedFuture(null));
		assertThat(this.table.offer(new Dial(PEER, null))).isTrue();
		assertThat(overdue.isCancelled()).isTrue();
		this.table.fail(overdue, "late");
		this.listener.close();
		assertThat(this.events.isEmpty()).isTrue();
	}

	@Test
	void linkDownNotificationShouldBeRetriedAfterAnOutOfMemoryError() throws Exception {
		AtomicInteger attempts = new AtomicInteger();
		Link link = SilentLink.create(PEER, () -> {
		}, (ended, reason) -> {
			if (attempts.incrementAndGet() < 3) {
				throw new OutOfMemoryError("for the test");
			}
			this.table.remove(ended, reason);
		});
		this.table.claim(link, new IncomingHandshake(PEER));
		this.table.reportUp(link);
		link.start(new OwnedThreads(Thread::new), Runnable::run);
		assertThat(this.events.next()).isEqualTo("up a@host hidden");
		assertThat(this.events.next()).startsWith("down a@host: ");
	}

}
