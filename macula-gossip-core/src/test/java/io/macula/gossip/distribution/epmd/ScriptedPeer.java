package io.macula.gossip.distribution.epmd;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.testing.Loopback;

/**
 * A mock server on 127.0.0.1 that responds according to a test's script. Each connection
 * has its own thread. A connection stays open until the script or the client closes it.
 */
final class ScriptedPeer implements AutoCloseable {

	private final ServerSocket server;

	private final Thread acceptor;

	private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

	private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();

	ScriptedPeer(Script script) throws IOException {
		this(Loopback.freePort(), script);
	}

	ScriptedPeer(int port, Script script) throws IOException {
		this.server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
		this.acceptor = start(() -> accept(script));
	}

	/**
	 * Create a mock server that responds to each request and then closes the connection.
	 * @param hex the response to send, in hexadecimal digits
	 * @return the running server
	 */
	static ScriptedPeer answering(String hex) throws IOException {
		return new ScriptedPeer((socket) -> {
			socket.getOutputStream().write(HexFormat.of().parseHex(hex));
			socket.close();
		});
	}

	/**
	 * Create a mock server that responds to each request and keeps the connection open.
	 * @param hex the response to send, in hexadecimal digits
	 * @return the running server
	 */
	static ScriptedPeer keeping(String hex) throws IOException {
		return new ScriptedPeer((socket) -> socket.getOutputStream().write(HexFormat.of().parseHex(hex)));
	}

	int port() {
		return this.server.getLocalPort();
	}

	String nextRequest() throws InterruptedException {
		String request = this.requests.poll(10, TimeUnit.SECONDS);
		return (request != null) ? request : "none";
	}

	boolean hasRequest() {
		return !this.requests.isEmpty();
	}

	void endConnections() throws IOException {
		for (Socket socket = this.sockets.poll(); socket != null; socket = this.sockets.poll()) {
			socket.close();
		}
	}

	private void accept(Script script) {
		try {
			while (true) {
				Socket socket = this.server.accept();
				this.sockets.add(socket);
				start(() -> serve(socket, script));
			}
		}
		catch (IOException ex) {
			// The server socket was closed
		}
	}

	private void serve(Socket socket, Script script) {
		try {
			DataInputStream input = new DataInputStream(socket.getInputStream());
			byte[] request = new byte[input.readUnsignedShort()];
			input.readFully(request);
			this.requests.add(HexFormat.of().formatHex(request));
			script.answer(socket);
		}
		catch (IOException ex) {
			// The client disconnected
		}
	}

	private static Thread start(Runnable task) {
		Thread thread = new Thread(task, "scripted-peer");
		thread.setDaemon(true);
		thread.start();
		return thread;
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		endConnections();
		try {
			// Wait for the acceptor thread, because the port can still accept connections
			// until that thread returns from accept()
			this.acceptor.join(10_000);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * The action to run after a request has been read.
	 */
	interface Script {

		void answer(Socket socket) throws IOException;

	}

}
