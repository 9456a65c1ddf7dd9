package io.macula.gossip.distribution.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.Cookies;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.net.QuietClose;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.VirtualThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.core.task.VirtualThreadTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LinkAcceptor}.
 */
class LinkAcceptorTests {

	private final List<Thread> threads = new CopyOnWriteArrayList<>();

	private final AtomicInteger accepted = new AtomicInteger();

	/**
	 * Virtual threads need their own test, because a server socket is closed when a
	 * virtual thread is interrupted in {@code accept()}.
	 */
	@Test
	@Requires(VirtualThreads.class)
	void whenVirtualThreadIsInterruptedShouldKeepListening() throws Exception {
		assertKeepsListeningAfterInterrupt(new VirtualThreadTaskExecutor("test-").getVirtualThreadFactory());
	}

	@Test
	void whenPlatformThreadIsInterruptedShouldKeepListening() throws Exception {
		assertKeepsListeningAfterInterrupt(Thread::new);
	}

	private void assertKeepsListeningAfterInterrupt(ThreadFactory factory) throws Exception {
		DistributionSettings settings = new DistributionSettings(NodeName.of("a@127.0.0.1"),
				new Cookies(List.of(TestNode.COOKIE), List.of()), new LinkSettings(), DistributionLimits.defaults(),
				Runnable::run, false, ListeningScope.everywhere(), null, LinkEncryption.NONE);
		LinkAcceptor acceptor = LinkAcceptor.open(settings, new OwnedThreads((task) -> {
			Thread thread = factory.newThread(task);
			this.threads.add(thread);
			return thread;
		}), (socket, done) -> {
			QuietClose.close(socket);
			this.accepted.incrementAndGet();
		});
		acceptor.start();
		int port = acceptor.port();
		Awaitility.await().until(() -> connects(port) && this.accepted.get() > 0);
		Thread listening = this.threads.get(0);
		for (int i = 0; i < 2; i++) {
			listening.interrupt();
			int before = this.accepted.get();
			Awaitility.await().until(() -> connects(port) && this.accepted.get() > before + 1);
		}
		assertThat(acceptor.port()).isEqualTo(port);
		acceptor.close();
		Awaitility.await().until(() -> !listening.isAlive());
		assertThat(connects(port)).isFalse();
	}

	private static boolean connects(int port) {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
			return socket.isConnected();
		}
		catch (IOException ex) {
			return false;
		}
	}

}
