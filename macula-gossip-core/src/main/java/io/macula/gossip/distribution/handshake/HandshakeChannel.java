package io.macula.gossip.distribution.handshake;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes length-prefixed handshake messages on a pair of blocking streams. The
 * prefix has two bytes on TCP and four on TLS. Never reads past the end of a message or
 * starts a read after the deadline. The owner of the streams must close them at the
 * deadline to end a blocked read. Not thread-safe.
 */
public final class HandshakeChannel {

	/**
	 * Larger than any handshake message, even with a name of 255 characters.
	 */
	private static final int MAX_LENGTH = 1024;

	private final InputStream input;

	private final OutputStream output;

	private final int headerLength;

	private final Deadline deadline;

	public HandshakeChannel(InputStream input, OutputStream output, int headerLength, Deadline deadline) {
		this.input = input;
		this.output = output;
		this.headerLength = headerLength;
		this.deadline = deadline;
	}

	void write(byte[] message) throws HandshakeException {
		ByteBuffer frame = ByteBuffer.allocate(this.headerLength + message.length);
		if (this.headerLength == Integer.BYTES) {
			frame.putInt(message.length);
		}
		else {
			frame.putShort((short) message.length);
		}
		try {
			this.output.write(frame.put(message).array());
			this.output.flush();
		}
		catch (IOException ex) {
			throw ended("the connection closed before the handshake was complete", ex);
		}
	}

	/**
	 * Read a message.
	 * @param expected the name of the expected message, for error messages
	 * @return the message, not empty
	 * @throws HandshakeException if it is too long, or does not arrive completely in time
	 */
	ByteBuffer read(String expected) throws HandshakeException {
		try {
			ByteBuffer header = readFully(this.headerLength);
			long length = (this.headerLength == Integer.BYTES) ? Integer.toUnsignedLong(header.getInt())
					: Short.toUnsignedInt(header.getShort());
			if (length == 0 || length > MAX_LENGTH) {
				throw new HandshakeException(Reason.MALFORMED,
						"received a message of %d bytes instead of the %s: the remote side is not an Erlang node, or runs with%s TLS"
							.formatted(length, expected, (this.headerLength == Integer.BYTES) ? "out" : ""));
			}
			return readFully((int) length);
		}
		catch (HandshakeException ex) {
			throw ex;
		}
		catch (IOException ex) {
			throw ended("the remote node closed the connection before sending its %s".formatted(expected), ex);
		}
	}

	private ByteBuffer readFully(int length) throws IOException {
		byte[] bytes = new byte[length];
		int count = 0;
		while (count < length) {
			if (this.deadline.isExpired()) {
				throw timedOut(null);
			}
			int read = this.input.read(bytes, count, length - count);
			if (read < 0) {
				throw new EOFException();
			}
			count += read;
		}
		return ByteBuffer.wrap(bytes);
	}

	private HandshakeException ended(String description, IOException ex) {
		return (this.deadline.isExpired()) ? timedOut(ex) : new HandshakeException(Reason.CLOSED, description, ex);
	}

	private HandshakeException timedOut(@Nullable IOException ex) {
		return new HandshakeException(Reason.TIMED_OUT,
				"the handshake did not complete within %d ms".formatted(this.deadline.limit().toMillis()), ex);
	}

}
