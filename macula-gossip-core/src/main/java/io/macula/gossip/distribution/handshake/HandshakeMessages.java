package io.macula.gossip.distribution.handshake;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.HandshakeException.Reason;

/**
 * Encodes and decodes the messages of handshake version 6. Names are in ISO 8859-1, as in
 * OTP.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Distribution Handshake".
 */
public final class HandshakeMessages {

	static final byte NAME = 'N';

	/**
	 * The tag of a name or a challenge in version 5, which OTP 25 dropped.
	 */
	static final byte OLD_NAME = 'n';

	private static final byte STATUS = 's';

	private static final byte REPLY = 'r';

	private static final byte ACK = 'a';

	private static final int DIGEST_LENGTH = 16;

	private HandshakeMessages() {
	}

	static byte[] name(HandshakeNode node) {
		byte[] name = encode(node.name());
		return ByteBuffer.allocate(15 + name.length + environment(node).length)
			.put(NAME)
			.putLong(node.flags())
			.putInt((int) node.creation())
			.putShort((short) name.length)
			.put(name)
			.put(environment(node))
			.array();
	}

	static byte[] status(HandshakeStatus status) {
		return ("s" + status.text()).getBytes(StandardCharsets.US_ASCII);
	}

	static byte[] challenge(HandshakeNode node, int challenge) {
		byte[] name = encode(node.name());
		return ByteBuffer.allocate(19 + name.length + environment(node).length)
			.put(NAME)
			.putLong(node.flags())
			.putInt(challenge)
			.putInt((int) node.creation())
			.putShort((short) name.length)
			.put(name)
			.put(environment(node))
			.array();
	}

	static byte[] reply(int challenge, byte[] digest) {
		return ByteBuffer.allocate(5 + DIGEST_LENGTH).put(REPLY).putInt(challenge).put(digest).array();
	}

	static byte[] ack(byte[] digest) {
		return ByteBuffer.allocate(1 + DIGEST_LENGTH).put(ACK).put(digest).array();
	}

	static HandshakeNode readName(ByteBuffer message) throws HandshakeException {
		expect(message, NAME, 15, "name");
		long flags = message.getLong();
		long creation = Integer.toUnsignedLong(message.getInt());
		return readNode(message, flags, creation);
	}

	static String readStatus(ByteBuffer message) throws HandshakeException {
		expect(message, STATUS, 1, "status");
		return StandardCharsets.ISO_8859_1.decode(message).toString();
	}

	static Challenge readChallenge(ByteBuffer message) throws HandshakeException {
		expect(message, NAME, 19, "challenge");
		long flags = message.getLong();
		int challenge = message.getInt();
		long creation = Integer.toUnsignedLong(message.getInt());
		return new Challenge(readNode(message, flags, creation), challenge);
	}

	static Reply readReply(ByteBuffer message) throws HandshakeException {
		expect(message, REPLY, 5 + DIGEST_LENGTH, "challenge response");
		int challenge = message.getInt();
		return new Reply(challenge, readDigest(message));
	}

	static byte[] readAck(ByteBuffer message) throws HandshakeException {
		expect(message, ACK, 1 + DIGEST_LENGTH, "challenge acknowledgement");
		return readDigest(message);
	}

	private static void expect(ByteBuffer message, byte tag, int minLength, String what) throws HandshakeException {
		int length = message.remaining();
		byte actual = message.get();
		if (actual != tag || length < minLength) {
			throw new HandshakeException(Reason.MALFORMED,
					"received %d bytes with tag %d instead of the %s: the remote side is not an Erlang node of OTP 25 or later"
						.formatted(length, actual & 0xFF, what));
		}
	}

	private static byte[] readDigest(ByteBuffer message) {
		byte[] digest = new byte[DIGEST_LENGTH];
		message.get(digest);
		return digest;
	}

	/**
	 * The protocol lets a node ignore bytes after the name. A JVM node puts its
	 * environment there, after a length byte.
	 */
	private static byte[] environment(HandshakeNode node) {
		String environment = node.environment();
		return (environment != null) ? ((char) environment.length() + environment).getBytes(StandardCharsets.ISO_8859_1)
				: new byte[0];
	}

	private static HandshakeNode readNode(ByteBuffer message, long flags, long creation) throws HandshakeException {
		NodeName name = readNodeName(message);
		boolean jvm = (flags & DistributionFlags.SENDS_METADATA) != 0;
		int length = (jvm && message.hasRemaining()) ? Byte.toUnsignedInt(message.get()) : 0;
		String environment = (length <= message.remaining()) ? readText(message, length) : "";
		return new HandshakeNode(name, DistributionFlags.expand(flags), creation,
				HandshakeNode.isValidEnvironment(environment) ? environment : null);
	}

	private static String readText(ByteBuffer message, int length) {
		byte[] text = new byte[length];
		message.get(text);
		return new String(text, StandardCharsets.ISO_8859_1);
	}

	private static NodeName readNodeName(ByteBuffer message) throws HandshakeException {
		int length = Short.toUnsignedInt(message.getShort());
		if (length > message.remaining()) {
			throw new HandshakeException(Reason.MALFORMED, "the remote node sent a truncated name");
		}
		String name = readText(message, length);
		if (!NodeName.isValid(name)) {
			throw new HandshakeException(Reason.MALFORMED,
					"the remote node sent an invalid node name of %d bytes".formatted(length));
		}
		return NodeName.of(name);
	}

	public static boolean canEncode(NodeName name) {
		return StandardCharsets.ISO_8859_1.newEncoder().canEncode(name.value());
	}

	private static byte[] encode(NodeName name) {
		return name.value().getBytes(StandardCharsets.ISO_8859_1);
	}

	/**
	 * The accepting side's challenge.
	 *
	 * @param node the identity that the accepting side claims
	 * @param number the challenge
	 */
	public record Challenge(HandshakeNode node, int number) {

	}

	/**
	 * The connecting side's response to the challenge.
	 *
	 * @param challenge the connecting side's own challenge
	 * @param digest the response to the accepting side's challenge
	 */
	record Reply(int challenge, byte[] digest) {

	}

}
