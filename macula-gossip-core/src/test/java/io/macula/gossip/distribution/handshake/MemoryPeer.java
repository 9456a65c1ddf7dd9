package io.macula.gossip.distribution.handshake;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.HandshakeMessages.Challenge;

/**
 * A fake remote node for in-memory handshakes. The test decides which bytes the fake node
 * sends.
 */
public final class MemoryPeer {

	public static final long OTP_28_FLAGS = DistributionFlags.ours(true) & ~DistributionFlags.LARGE_FRAME_FRAGMENTS;

	public static final long OTP_25_FLAGS = OTP_28_FLAGS & ~DistributionFlags.ALTACT_SIG;

	/**
	 * The handshake flags of a node that uses {@code libei}, Erlang's C library. They are
	 * taken from {@code ei_connect.c} of OTP 25 to 29.
	 */
	public static final long LIBEI_FLAGS = DistributionFlags.MANDATORY_25_DIGEST | DistributionFlags.MANDATORY_25
			| DistributionFlags.MANDATORY_26 | DistributionFlags.DIST_MONITOR | DistributionFlags.SMALL_ATOM_TAGS;

	private final PipedInputStream theirInput = new PipedInputStream(65536);

	private final PipedInputStream ourInput = new PipedInputStream(65536);

	private final DataOutputStream output;

	private final DataInputStream input;

	private final HandshakeChannel channel;

	MemoryPeer(int headerLength, Duration limit) throws IOException {
		PipedOutputStream theirOutput = new PipedOutputStream(this.ourInput);
		this.output = new DataOutputStream(new PipedOutputStream(this.theirInput));
		this.input = new DataInputStream(this.ourInput);
		this.channel = new HandshakeChannel(this.theirInput, theirOutput, headerLength, Deadline.after(limit));
	}

	MemoryPeer() throws IOException {
		this(Short.BYTES, Duration.ofSeconds(10));
	}

	public static HandshakeNode node(String name, long flags, long creation) {
		return new HandshakeNode(NodeName.of(name), flags, creation, null);
	}

	HandshakeChannel channel() {
		return this.channel;
	}

	/**
	 * Start a handshake that connects to this fake node.
	 * @param self the connecting node
	 * @param peer the name that the connecting node expects this fake node to have
	 * @param cookie the connecting node's cookie
	 * @param oldLinkDead whether the connecting node asks to replace the existing link if
	 * the two nodes are already linked
	 * @return the result of the handshake
	 */
	CompletableFuture<HandshakeNode> connect(HandshakeNode self, String peer, String cookie, boolean oldLinkDead) {
		ConnectingHandshake handshake = new ConnectingHandshake(this.channel, self, NodeName.of(peer),
				new Challenges());
		return async(() -> connect(handshake, Cookie.of(cookie), oldLinkDead));
	}

	/**
	 * Run the connecting side of a handshake.
	 * @param handshake the handshake
	 * @param cookie the cookie to authenticate with
	 * @param oldLinkDead whether the connecting node asks to replace the existing link if
	 * the two nodes are already linked
	 * @return the name, flags and creation number of the accepting node
	 * @throws HandshakeException if the handshake fails
	 */
	public static HandshakeNode connect(ConnectingHandshake handshake, Cookie cookie, boolean oldLinkDead)
			throws HandshakeException {
		if (handshake.sendName() == HandshakeStatus.ALIVE) {
			handshake.respondToAlive(oldLinkDead);
		}
		Challenge challenge = handshake.readChallenge();
		handshake.authenticate(challenge, cookie);
		return challenge.node();
	}

	/**
	 * Start a handshake that accepts a connection from this fake node.
	 * @param self the accepting node
	 * @param admission the policy that chooses which handshake status the accepting node
	 * sends
	 * @param cookies the accepted cookies
	 * @return the result of the handshake
	 */
	CompletableFuture<HandshakeNode> accept(HandshakeNode self, FixedAdmission admission, Cookie... cookies) {
		AcceptingHandshake handshake = new AcceptingHandshake(this.channel, self, List.of(cookies), new Challenges());
		return async(() -> admission.admit(handshake));
	}

	static <T> CompletableFuture<T> async(Callable<T> task) {
		return CompletableFuture.supplyAsync(() -> {
			try {
				return task.call();
			}
			catch (Exception ex) {
				throw new CompletionException(ex);
			}
		}, (work) -> new Thread(work, "handshake").start());
	}

	MemoryPeer write(byte[] message) throws IOException {
		this.output.writeShort(message.length);
		this.output.write(message);
		this.output.flush();
		return this;
	}

	MemoryPeer write(String text) throws IOException {
		return write(text.getBytes("ISO-8859-1"));
	}

	MemoryPeer writeRaw(String hex) throws IOException {
		this.output.write(HexFormat.of().parseHex(hex));
		this.output.flush();
		return this;
	}

	byte[] read() throws IOException {
		byte[] message = new byte[this.input.readUnsignedShort()];
		this.input.readFully(message);
		return message;
	}

	String readText() throws IOException {
		return new String(read(), "ISO-8859-1");
	}

	void close() throws IOException {
		this.output.close();
	}

}
