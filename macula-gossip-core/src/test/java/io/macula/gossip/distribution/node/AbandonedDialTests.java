package io.macula.gossip.distribution.node;

import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.link.Dial;
import io.macula.gossip.distribution.link.LinkTable;
import io.macula.gossip.distribution.link.ListenerThread;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link LinkTable} recovers from a connection attempt whose thread has
 * failed.
 */
@Timeout(30)
class AbandonedDialTests {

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

}
