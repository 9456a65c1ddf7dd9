package io.macula.gossip.distribution.link;

import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a {@link Link} closes if its reader thread is stuck. For example, a TLS key
 * update can make the reader thread write to the socket. If that write blocks, the
 * socket's read timeout does not end it.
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
