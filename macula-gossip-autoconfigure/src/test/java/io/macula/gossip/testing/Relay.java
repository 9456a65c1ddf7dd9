package io.macula.gossip.testing;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A TCP proxy on 127.0.0.1 that holds traffic in each direction until a test releases it.
 */
public final class Relay implements AutoCloseable {

	private static final int TIMEOUT_SECONDS = 15;

	private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

	private final List<Closeable> open = new CopyOnWriteArrayList<>(List.of(this.server));

	private final Gate there = new Gate();

	private final Gate back = new Gate();

	/**
	 * Start a relay that holds traffic.
	 * @param port the target port
	 * @throws IOException if no port is free
	 */
	public Relay(int port) throws IOException {
		start(() -> {
			while (true) {
				Socket from = this.server.accept();
				Socket to = new Socket(InetAddress.getLoopbackAddress(), port);
				this.open.addAll(List.of(from, to));
				start(() -> this.there.carry(from, to));
				start(() -> this.back.carry(to, from));
			}
		});
	}

	/**
	 * Start a relay that forwards traffic immediately.
	 * @param port the target port
	 * @return the relay
	 * @throws IOException if no port is free
	 */
	public static Relay open(int port) throws IOException {
		Relay relay = new Relay(port);
		relay.there.open();
		relay.back.open();
		return relay;
	}

	/**
	 * Start to listen, and pass each chunk through a function in both directions.
	 * @param port the target port
	 * @param filter returns the bytes to forward
	 * @return the relay
	 * @throws IOException if no port is free
	 */
	public static Relay open(int port, UnaryOperator<byte[]> filter) throws IOException {
		Relay relay = open(port);
		relay.there.filter = filter;
		relay.back.filter = filter;
		return relay;
	}

	private static void start(Carriage carriage) {
		Thread thread = new Thread(() -> {
			try {
				carriage.run();
			}
			catch (IOException ex) {
				// One of the sockets is closed
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}, "relay");
		thread.setDaemon(true);
		thread.start();
	}

	public int port() {
		return this.server.getLocalPort();
	}

	/**
	 * Return the gate for traffic to the target.
	 */
	public Gate there() {
		return this.there;
	}

	/**
	 * Return the gate for traffic from the target.
	 */
	public Gate back() {
		return this.back;
	}

	/**
	 * Reset both ends of all open connections. New connections are still accepted.
	 * @param relays the relays to reset together, so that a reconnection through another
	 * of them is not reset too
	 * @throws IOException if a socket cannot be closed
	 */
	public static void reset(Relay... relays) throws IOException {
		List<Socket> sockets = Stream.of(relays)
			.flatMap((relay) -> relay.open.stream())
			.filter(Socket.class::isInstance)
			.map(Socket.class::cast)
			.toList();
		// Configure all sockets first: closing one makes its thread close the other
		for (Socket socket : sockets) {
			try {
				socket.setSoLinger(true, 0);
			}
			catch (SocketException ex) {
				// The socket is already closed
			}
		}
		for (Socket socket : sockets) {
			socket.close();
		}
	}

	@Override
	public void close() throws IOException {
		for (Closeable closeable : this.open) {
			closeable.close();
		}
		// Release the blocked threads so that they exit
		this.there.open();
		this.back.open();
	}

	/**
	 * Holds the bytes of one direction.
	 */
	public static final class Gate {

		private final CountDownLatch held = new CountDownLatch(1);

		private final CountDownLatch opened = new CountDownLatch(1);

		private final CountDownLatch ended = new CountDownLatch(1);

		private volatile UnaryOperator<byte[]> filter = UnaryOperator.identity();

		/**
		 * Block until the first bytes arrive.
		 */
		public void awaitBytes() throws InterruptedException {
			await(this.held);
		}

		/**
		 * Block until this direction has ended.
		 */
		public void awaitEnd() throws InterruptedException {
			await(this.ended);
		}

		/**
		 * Forward the held bytes and all later ones.
		 */
		public void open() {
			this.opened.countDown();
		}

		private void carry(Socket from, Socket to) throws IOException, InterruptedException {
			try (from; to) {
				InputStream input = from.getInputStream();
				OutputStream output = to.getOutputStream();
				byte[] bytes = new byte[4096];
				for (int count = input.read(bytes); count >= 0; count = input.read(bytes)) {
					this.held.countDown();
					this.opened.await();
					output.write(this.filter.apply(Arrays.copyOf(bytes, count)));
				}
			}
			finally {
				this.ended.countDown();
			}
		}

		private static void await(CountDownLatch latch) throws InterruptedException {
			if (!latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
				throw new AssertionError("Not within %d s".formatted(TIMEOUT_SECONDS));
			}
		}

	}

	private interface Carriage {

		void run() throws IOException, InterruptedException;

	}

}
