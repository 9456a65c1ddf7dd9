package io.macula.gossip.distribution.node;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.frame.ControlMessage;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.Operation;
import io.macula.gossip.distribution.handshake.Challenges;
import io.macula.gossip.distribution.handshake.ConnectingHandshake;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.handshake.Deadline;
import io.macula.gossip.distribution.handshake.HandshakeChannel;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.handshake.MemoryPeer;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.TermDecoder;
import org.jspecify.annotations.Nullable;

/**
 * A fake remote node that connects to a real node over a plain socket. After the
 * handshake, the test reads and writes the frames directly.
 */
final class RawLink implements AutoCloseable {

	private final Socket socket;

	private @Nullable HandshakeNode self;

	private @Nullable HandshakeNode peer;

	private RawLink(Socket socket) {
		this.socket = socket;
	}

	/**
	 * Connect to a real node and complete the handshake.
	 * @param port the TCP port of the real node
	 * @param name the fake node's name, as {@code name@host}
	 * @param creation the fake node's creation number, which Erlang uses to detect
	 * restarts
	 * @param peer the name of the real node
	 * @return the link
	 */
	static RawLink open(int port, String name, long creation, NodeName peer) throws IOException {
		return open(port, MemoryPeer.node(name, MemoryPeer.OTP_28_FLAGS, creation), peer);
	}

	/**
	 * Connect to a real node and complete the handshake.
	 * @param port the TCP port of the real node
	 * @param self the name, flags and Erlang creation number that the fake node sends
	 * @param peer the name of the real node
	 * @return the link
	 */
	static RawLink open(int port, HandshakeNode self, NodeName peer) throws IOException {
		return open(port, self, peer, TestNode.COOKIE);
	}

	/**
	 * Connect to a real node and complete the handshake.
	 * @param port the TCP port of the real node
	 * @param self the name, flags and Erlang creation number that the fake node sends
	 * @param peer the name of the real node
	 * @param cookie the cookie to authenticate with
	 * @return the link
	 */
	static RawLink open(int port, HandshakeNode self, NodeName peer, Cookie cookie) throws IOException {
		RawLink link = connect(port);
		HandshakeChannel channel = new HandshakeChannel(link.socket.getInputStream(), link.socket.getOutputStream(),
				Short.BYTES, Deadline.after(Duration.ofSeconds(10)));
		link.self = self;
		link.peer = MemoryPeer.connect(new ConnectingHandshake(channel, self, peer, new Challenges()), cookie, true);
		return link;
	}

	/**
	 * Connect to a node without starting the handshake.
	 * @param port the TCP port of the real node
	 * @return the connection
	 */
	static RawLink connect(int port) throws IOException {
		Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
		socket.setSoTimeout(15_000);
		return new RawLink(socket);
	}

	/**
	 * Return the name, flags and creation number that the real node sent in the
	 * handshake.
	 * @return the real node's details, or {@code null} if there was no handshake
	 */
	@Nullable HandshakeNode peer() {
		return this.peer;
	}

	DataInputStream input() throws IOException {
		return new DataInputStream(this.socket.getInputStream());
	}

	DataOutputStream output() throws IOException {
		return new DataOutputStream(this.socket.getOutputStream());
	}

	/**
	 * Return the next message, skipping keep-alives.
	 * @return the message
	 */
	ControlMessage read() throws IOException {
		DataInputStream input = input();
		byte[] frame = input.readNBytes(input.readInt());
		while (frame.length == 0) {
			frame = input.readNBytes(input.readInt());
		}
		return ControlMessage.read(ByteBuffer.wrap(frame), new TermDecoder());
	}

	void write(byte[] frame) throws IOException {
		DataOutputStream output = output();
		output.writeInt(frame.length);
		output.write(frame);
	}

	/**
	 * Wait until the real node has read everything written so far. This method sends a
	 * request that the real node always answers, and waits for the reply. The request is
	 * to monitor an Erlang process that does not exist. A keep-alive cannot serve as the
	 * request, because the real node does not always answer one.
	 */
	void awaitRead() throws IOException {
		AtomTerm node = AtomTerm.of(this.self.name().value());
		write(Frames.monitor(new PidTerm(node, 1, 0, this.self.creation()), AtomTerm.of("nobody"),
				new ReferenceTerm(node, this.self.creation(), List.of(1L))));
		while (read().operation() != Operation.MONITOR_P_EXIT) {
			// Discard what the node sent earlier
		}
	}

	/**
	 * Send only the first handshake message, which carries the node name.
	 * @param name the fake node's name, as {@code name@host}
	 * @param creation the fake node's creation number, which Erlang uses to detect
	 * restarts
	 */
	void sendName(String name, int creation) throws IOException {
		byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
		DataOutputStream output = output();
		output.writeShort(1 + Long.BYTES + Integer.BYTES + Short.BYTES + bytes.length);
		output.writeByte('N');
		output.writeLong(MemoryPeer.OTP_28_FLAGS);
		output.writeInt(creation);
		output.writeShort(bytes.length);
		output.write(bytes);
	}

	/**
	 * Return whether the connection is still open.
	 * @return {@code false} if the node closes it within 50 ms
	 */
	boolean isOpen() {
		try {
			this.socket.setSoTimeout(50);
			return this.socket.getInputStream().read() >= 0;
		}
		catch (SocketTimeoutException ex) {
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * Wait for the node to close the connection.
	 * @return {@code false} if the connection is still open after 15 s without data
	 */
	boolean isEnded() {
		try {
			while (this.socket.getInputStream().read() >= 0) {
				// Discard what the node sent earlier
			}
			return true;
		}
		catch (SocketTimeoutException ex) {
			return false;
		}
		catch (IOException ex) {
			return true;
		}
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
