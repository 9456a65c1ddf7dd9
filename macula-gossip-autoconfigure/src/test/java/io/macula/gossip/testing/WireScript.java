package io.macula.gossip.testing;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.awaitility.Awaitility;

/**
 * A scripted peer on 127.0.0.1 that implements the EPMD protocol and the Erlang
 * distribution handshake without product classes.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol".
 */
public final class WireScript implements AutoCloseable {

	private static final int TIMEOUT_MILLIS = 15_000;

	private static final int CHALLENGE = 4711;

	/**
	 * The default creation number in the script's handshakes.
	 */
	public static final int CREATION = 66;

	/**
	 * The distribution flags of an OTP 25 node.
	 */
	private static final long FLAGS = 0xD_07DF_7FBDL;

	/**
	 * Cleared in the flags that a script repeats, or the node would dial again with TLS.
	 */
	private static final long ENCRYPTS = 1L << 58;

	/**
	 * The additional flag that JVM nodes set for metadata exchange.
	 */
	private static final long INTRODUCES_ITSELF = 1L << 62;

	private static final long TAKES_FRAGMENTS = 1L << 60;

	private final int epmdPort;

	private final List<AutoCloseable> open = new ArrayList<>();

	/**
	 * Create a script.
	 * @param epmdPort the port of EPMD
	 */
	public WireScript(int epmdPort) {
		this.epmdPort = epmdPort;
	}

	/**
	 * Listen on a free port and register it with EPMD.
	 * @param name the part before the {@code @}
	 * @return the server socket
	 * @throws IOException if EPMD rejects the name
	 */
	public ServerSocket listenAs(String name) throws IOException {
		ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
		this.open.add(server);
		server.setSoTimeout(TIMEOUT_MILLIS);
		register(name, server.getLocalPort());
		return server;
	}

	/**
	 * Register a name with EPMD until the script is closed.
	 * @param name the part before the {@code @}
	 * @param port the port to register
	 * @throws IOException if EPMD rejects the name
	 */
	public void register(String name, int port) throws IOException {
		Socket epmd = connect(this.epmdPort);
		byte[] text = name.getBytes(StandardCharsets.US_ASCII);
		ByteBuffer request = ByteBuffer.allocate(2 + 13 + text.length);
		request.putShort((short) (13 + text.length)).put((byte) 120).putShort((short) port);
		request.put((byte) 77).put((byte) 0).putShort((short) 6).putShort((short) 5);
		request.putShort((short) text.length).put(text).putShort((short) 0);
		epmd.getOutputStream().write(request.array());
		byte[] answer = new byte[2];
		new DataInputStream(epmd.getInputStream()).readFully(answer);
		if (answer[1] != 0) {
			throw new IOException("EPMD refuses the name " + name);
		}
	}

	/**
	 * Wait until a node is registered with EPMD, and return its port.
	 * @param name the part before the {@code @}
	 * @return the port
	 * @throws IOException if EPMD fails
	 */
	public int portOf(String name) throws IOException {
		try {
			Awaitility.await("EPMD knows " + name).until(() -> isRegistered(name));
		}
		catch (Exception ex) {
			throw new IOException(ex);
		}
		return ask(name);
	}

	private int ask(String name) throws IOException {
		Socket epmd = connect(this.epmdPort);
		byte[] text = name.getBytes(StandardCharsets.US_ASCII);
		epmd.getOutputStream()
			.write(ByteBuffer.allocate(3 + text.length)
				.putShort((short) (1 + text.length))
				.put((byte) 122)
				.put(text)
				.array());
		DataInputStream input = new DataInputStream(epmd.getInputStream());
		input.readByte();
		if (input.readByte() != 0) {
			throw new IOException("EPMD does not know " + name);
		}
		return input.readUnsignedShort();
	}

	/**
	 * Return whether a node is registered with EPMD.
	 * @param name the part before the {@code @}
	 * @return {@code false} if it is not, or if EPMD does not respond
	 */
	public boolean isRegistered(String name) {
		try {
			return ask(name) > 0;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * Connect to a port of 127.0.0.1.
	 * @param port the port
	 * @return the connection, which ends with the script
	 * @throws IOException if nothing listens there
	 */
	public Socket connect(int port) throws IOException {
		Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
		this.open.add(socket);
		socket.setSoTimeout(TIMEOUT_MILLIS);
		return socket;
	}

	/**
	 * Test whether a node accepts a challenge response relayed from another node.
	 * @param dialler the connection from the node that dialled this script
	 * @param as the name that the dialling node expects
	 * @param port the port of the target node
	 * @param intruder the name to present to the target
	 * @return whether the target sent its {@code ack}
	 * @throws IOException if either node aborts the handshake
	 */
	public boolean relay(Socket dialler, String as, int port, String intruder) throws IOException {
		dialler.setSoTimeout(TIMEOUT_MILLIS);
		byte[] name = read(dialler);
		long flags = ByteBuffer.wrap(name).getLong(1) & ~ENCRYPTS;
		write(dialler, "sok".getBytes(StandardCharsets.US_ASCII));
		Socket victim = connect(port);
		byte[] ours = intruder.getBytes(StandardCharsets.ISO_8859_1);
		write(victim,
				ByteBuffer.allocate(15 + ours.length)
					.put((byte) 'N')
					.putLong(flags)
					.putInt(CREATION)
					.putShort((short) ours.length)
					.put(ours)
					.array());
		String status = new String(read(victim), StandardCharsets.US_ASCII);
		if (!status.equals("sok") && !status.equals("sok_simultaneous")) {
			throw new IOException("it says " + status);
		}
		int challenge = ByteBuffer.wrap(read(victim)).getInt(9);
		byte[] expected = as.getBytes(StandardCharsets.ISO_8859_1);
		write(dialler,
				ByteBuffer.allocate(19 + expected.length)
					.put((byte) 'N')
					.putLong(flags)
					.putInt(challenge)
					.putInt(77)
					.putShort((short) expected.length)
					.put(expected)
					.array());
		byte[] reply = read(dialler);
		write(victim, reply);
		return read(victim)[0] == 'a';
	}

	/**
	 * Challenge a dialling node and check which cookie it uses.
	 * @param dialler the connection from the dialling node
	 * @param as the name that it expects
	 * @param creation the creation that it expects, or any
	 * @param cookie the expected cookie
	 * @return whether the response matches the cookie
	 * @throws IOException if the node sends no response
	 */
	public static boolean proves(Socket dialler, String as, int creation, String cookie) throws IOException {
		dialler.setSoTimeout(TIMEOUT_MILLIS);
		long flags = ByteBuffer.wrap(read(dialler)).getLong(1) & ~ENCRYPTS;
		write(dialler, "sok".getBytes(StandardCharsets.US_ASCII));
		byte[] expected = as.getBytes(StandardCharsets.ISO_8859_1);
		write(dialler,
				ByteBuffer.allocate(19 + expected.length)
					.put((byte) 'N')
					.putLong(flags)
					.putInt(CHALLENGE)
					.putInt(creation)
					.putShort((short) expected.length)
					.put(expected)
					.array());
		return Arrays.equals(Arrays.copyOfRange(read(dialler), 5, 21), digest(cookie, CHALLENGE));
	}

	/**
	 * Link to a node as a BEAM node does that has a cookie.
	 * @param port the port of the node
	 * @param name the name to use
	 * @param cookie the cookie
	 * @return the connection, on which nothing was sent since the handshake
	 * @throws IOException if the node refuses it
	 */
	public Socket link(int port, String name, String cookie) throws IOException {
		return link(port, name, cookie, FLAGS);
	}

	/**
	 * Link to a node as a JVM node does that has a cookie.
	 * @param port the port of the node
	 * @param name the name to use
	 * @param cookie the cookie
	 * @return the connection, on which nothing was sent since the handshake
	 * @throws IOException if the node refuses it
	 */
	public Socket linkAsJvm(int port, String name, String cookie) throws IOException {
		return link(port, name, cookie, FLAGS | INTRODUCES_ITSELF);
	}

	/**
	 * Link to a node as a JVM node does that takes fragments.
	 * @param port the port of the node
	 * @param name the name to use
	 * @param cookie the cookie
	 * @return the connection, on which nothing was sent since the handshake
	 * @throws IOException if the node refuses it
	 */
	public Socket linkWithFragments(int port, String name, String cookie) throws IOException {
		return link(port, name, cookie, FLAGS | INTRODUCES_ITSELF | TAKES_FRAGMENTS);
	}

	/**
	 * Link under a name that is already linked, like a peer that reconnects before the
	 * node has detected the loss of the old link.
	 * @param port the port of the node
	 * @param name the name to use
	 * @param creation the creation to use
	 * @param cookie the cookie
	 * @return the connection, on which nothing was sent since the handshake
	 * @throws IOException if the node refuses it
	 */
	public Socket takeOver(int port, String name, int creation, String cookie) throws IOException {
		return link(port, name, creation, cookie, FLAGS);
	}

	private Socket link(int port, String name, String cookie, long flags) throws IOException {
		return link(port, name, CREATION, cookie, flags);
	}

	private Socket link(int port, String name, int creation, String cookie, long flags) throws IOException {
		Socket socket = connect(port);
		byte[] ours = name.getBytes(StandardCharsets.ISO_8859_1);
		write(socket,
				ByteBuffer.allocate(15 + ours.length)
					.put((byte) 'N')
					.putLong(flags)
					.putInt(creation)
					.putShort((short) ours.length)
					.put(ours)
					.array());
		String status = new String(read(socket), StandardCharsets.US_ASCII);
		if (status.equals("salive")) {
			write(socket, "strue".getBytes(StandardCharsets.US_ASCII));
		}
		else if (!status.equals("sok")) {
			throw new IOException("it says " + status);
		}
		int challenge = ByteBuffer.wrap(read(socket)).getInt(9);
		write(socket, ByteBuffer.allocate(21).put((byte) 'r').putInt(CHALLENGE).put(digest(cookie, challenge)).array());
		if (read(socket)[0] != 'a') {
			throw new IOException("it does not confirm the link");
		}
		return socket;
	}

	private static byte[] digest(String cookie, int challenge) throws IOException {
		try {
			String text = cookie + Integer.toUnsignedString(challenge);
			return MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.ISO_8859_1));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IOException(ex);
		}
	}

	/**
	 * Read a message of the handshake.
	 * @param socket the connection
	 * @return the message
	 * @throws IOException if none comes
	 */
	public static byte[] read(Socket socket) throws IOException {
		DataInputStream input = new DataInputStream(socket.getInputStream());
		byte[] message = new byte[input.readUnsignedShort()];
		input.readFully(message);
		return message;
	}

	/**
	 * Write a message of the handshake.
	 * @param socket the connection
	 * @param message the message
	 * @throws IOException if the connection has ended
	 */
	public static void write(Socket socket, byte[] message) throws IOException {
		DataOutputStream output = new DataOutputStream(socket.getOutputStream());
		output.write(ByteBuffer.allocate(2 + message.length).putShort((short) message.length).put(message).array());
		output.flush();
	}

	@Override
	public void close() throws Exception {
		for (AutoCloseable closeable : this.open) {
			closeable.close();
		}
	}

}
