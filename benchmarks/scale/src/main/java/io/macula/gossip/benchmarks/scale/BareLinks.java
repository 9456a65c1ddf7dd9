package io.macula.gossip.benchmarks.scale;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.benchmarks.comparison.NodeProgram;

/**
 * What the connections of a mesh take alone, in place of {@link ManyNodes}: one for each
 * two processes, over which both prove a key, and a thread that reads it. Nobody is
 * searched for, nothing is dialled twice, and there is no library.
 */
public final class BareLinks {

	/**
	 * The option of {@link Mesh} that has it.
	 */
	static final String OPTION = "bare sockets";

	private static final long PAUSE_NANOS = Duration.ofMillis(20).toNanos();

	private static final int DIGEST_BYTES = 16;

	private static final AtomicInteger linked = new AtomicInteger();

	private BareLinks() {
	}

	/**
	 * Run one until standard input ends.
	 * @param args the port before that of the first one, and index of this one, from 1 on
	 * @throws Exception if its port is taken
	 */
	public static void main(String[] args) throws Exception {
		int port = Integer.parseInt(args[0]);
		int index = Integer.parseInt(args[1]);
		NodeProgram.say("ready");
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
		for (String command = input.readLine(); command != null; command = input.readLine()) {
			if (command.equals("start")) {
				NodeProgram.say("start");
				start(port, index);
			}
		}
		System.exit(0);
	}

	private static void start(int port, int index) throws IOException {
		ServerSocket server = new ServerSocket(port + index, 0, InetAddress.getLoopbackAddress());
		new Thread(() -> accept(server)).start();
		for (int i = 1; i < index; i++) {
			int other = port + i;
			new Thread(() -> connect(other)).start();
		}
	}

	private static void accept(ServerSocket server) {
		try {
			while (true) {
				Socket socket = server.accept();
				new Thread(() -> link(socket)).start();
			}
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void connect(int port) {
		Socket socket = null;
		while (socket == null) {
			try {
				socket = new Socket(InetAddress.getLoopbackAddress(), port);
			}
			catch (ConnectException ex) {
				// It does not listen yet
				LockSupport.parkNanos(PAUSE_NANOS);
			}
			catch (IOException ex) {
				throw new IllegalStateException(ex);
			}
		}
		link(socket);
	}

	private static void link(Socket socket) {
		try (socket) {
			DataInputStream input = new DataInputStream(socket.getInputStream());
			DataOutputStream output = new DataOutputStream(socket.getOutputStream());
			int challenge = ThreadLocalRandom.current().nextInt();
			output.writeInt(challenge);
			output.write(digest(input.readInt()));
			if (!MessageDigest.isEqual(digest(challenge), input.readNBytes(DIGEST_BYTES))) {
				throw new IllegalStateException("Another key");
			}
			NodeProgram.say("all ".concat(Integer.toString(linked.incrementAndGet())));
			input.read();
		}
		catch (IOException ex) {
			// The other process was killed
		}
	}

	private static byte[] digest(int challenge) {
		try {
			MessageDigest digest = MessageDigest.getInstance("MD5");
			digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(challenge).array());
			return digest.digest("key".getBytes());
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
