package io.macula.gossip.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link Sockets}. The server's accept queue is full, so the operating system
 * ignores new connection requests. This simulates packet loss.
 */
@Timeout(30)
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems can refuse a connection to a full accept queue")
class SocketsTests {

	private final List<Socket> queued = new ArrayList<>();

	private final BlockingQueue<Socket> created = new LinkedBlockingQueue<>();

	private ServerSocket server;

	private InetSocketAddress address;

	@BeforeEach
	void fillAcceptQueue() throws Exception {
		this.server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
		this.address = new InetSocketAddress(InetAddress.getLoopbackAddress(), this.server.getLocalPort());
		boolean full = false;
		while (!full) {
			Socket socket = new Socket();
			this.queued.add(socket);
			try {
				socket.connect(this.address, 100);
			}
			catch (SocketTimeoutException ex) {
				full = true;
			}
		}
	}

	@AfterEach
	void close() throws Exception {
		this.server.close();
		for (Socket socket : this.queued) {
			socket.close();
		}
	}

	@Test
	void whenFirstConnectionAttemptGetsNoResponseShouldRetryWithANewSocket() throws Exception {
		CompletableFuture<Socket> connected = CompletableFuture.supplyAsync(() -> connect(10_000));
		Socket first = this.created.take();
		Socket second = this.created.take();
		assertThat(first.isClosed()).isTrue();
		for (int i = 0; i < this.queued.size() - 1; i++) {
			this.server.accept().close();
		}
		try (Socket socket = connected.get()) {
			assertThat(socket.isConnected()).isTrue();
			assertThat(socket).isNotSameAs(first);
			assertThat(second == socket || second.isClosed()).isTrue();
		}
	}

	@Test
	void whenAllConnectionAttemptsTimeOutShouldCloseAllSockets() {
		assertThatExceptionOfType(SocketTimeoutException.class)
			.isThrownBy(() -> Sockets.connect(this.address, 300, this.created::add));
		assertThat(this.created).hasSizeGreaterThan(1).allMatch(Socket::isClosed);
	}

	@Test
	void connectShouldThrowWithoutRetryingWhenTheSocketIsClosed() {
		assertThatIOException().isThrownBy(() -> Sockets.connect(this.address, 10_000, (socket) -> {
			this.created.add(socket);
			QuietClose.close(socket);
		}));
		assertThat(this.created).hasSize(1);
	}

	private Socket connect(int millis) {
		try {
			return Sockets.connect(this.address, millis, this.created::add);
		}
		catch (Exception ex) {
			throw new AssertionError(ex);
		}
	}

}
