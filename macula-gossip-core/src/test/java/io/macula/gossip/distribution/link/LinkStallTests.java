package io.macula.gossip.distribution.link;

import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for stall detection in {@link Link}. A link must close if its reader thread is
 * stuck. That can happen during a TLS key update, where the socket's read timeout does
 * not apply.
 */
class LinkStallTests {

	private final CompletableFuture<String> closed = new CompletableFuture<>();

	private final CompletableFuture<Integer> released = new CompletableFuture<>();

	@Test
	void linkShouldCloseWhenItsReaderThreadIsStuck() {
		InputStream stuck = new InputStream() {

			@Override
			public int read() {
				return LinkStallTests.this.released.join();
			}

		};
		Link link = SilentLink.create(NodeName.of("a@host"), stuck, () -> this.released.complete(-1),
				(ended, reason) -> this.closed.complete(reason));
		link.start(new OwnedThreads(Thread::new), Runnable::run);
		IntStream.range(0, 8).forEach((quarter) -> link.checkForStall());
		assertThat(this.closed).isNotDone();
		link.checkForStall();
		assertThat(this.closed.join()).contains("reader was blocked");
		assertThat(this.released).isDone();
	}

}
