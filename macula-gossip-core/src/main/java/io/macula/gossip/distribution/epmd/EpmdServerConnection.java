package io.macula.gossip.distribution.epmd;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

import io.macula.gossip.net.LocalAddresses;
import io.macula.gossip.net.QuietClose;
import org.jspecify.annotations.Nullable;

/**
 * One client connection of the embedded EPMD. It reads a request, writes the response,
 * and stays open if the request registered a node. Owned by the server thread; never
 * blocks.
 */
final class EpmdServerConnection {

	/**
	 * Large enough for any ordinary request.
	 */
	private static final int INITIAL_CAPACITY = 512;

	private final SocketChannel channel;

	private final long deadline;

	private ByteBuffer input = ByteBuffer.allocate(INITIAL_CAPACITY);

	private @Nullable EpmdResponse response;

	EpmdServerConnection(SocketChannel channel, long deadline) {
		this.channel = channel;
		this.deadline = deadline;
	}

	long deadline() {
		return this.deadline;
	}

	/**
	 * Return the name that is registered by this connection.
	 * @return the name, or {@code null} if there is none
	 */
	@Nullable String registeredName() {
		return (this.response != null) ? this.response.registeredName() : null;
	}

	/**
	 * Return whether a node is registered and the response is fully sent, after which the
	 * connection has no timeout.
	 * @return whether the registration is complete
	 */
	boolean isRegistered() {
		return registeredName() != null && this.response != null && !this.response.bytes().hasRemaining();
	}

	/**
	 * Read or write, depending on what the channel is ready for.
	 * @param key the channel's key
	 * @param handler the request handler
	 * @return whether the connection stays open
	 * @throws IOException if the connection failed
	 */
	boolean serve(SelectionKey key, EpmdRequestHandler handler) throws IOException {
		if (this.response != null && !isRegistered()) {
			return write(key, this.response);
		}
		int count = this.channel.read(this.input);
		if (isRegistered()) {
			// A registered node sends nothing more; data or end of stream unregisters it
			return count == 0;
		}
		if (count < 0) {
			return false;
		}
		ByteBuffer request = takeRequest();
		if (request == null) {
			return true;
		}
		this.response = handler.handle(request, this::isLocal);
		return this.response != null && write(key, this.response);
	}

	private @Nullable ByteBuffer takeRequest() throws ProtocolException {
		int received = this.input.position();
		if (received < 2) {
			return null;
		}
		int length = Short.toUnsignedInt(this.input.getShort(0));
		if (length == 0 || length > EpmdProtocol.MAX_REQUEST_BYTES || received > 2 + length) {
			throw new ProtocolException(
					"Invalid request: declared length is %d bytes, received %d".formatted(length, received - 2));
		}
		if (2 + length > this.input.capacity()) {
			this.input = ByteBuffer.allocate(2 + length).put(this.input.flip());
		}
		return (received == 2 + length) ? this.input.flip().position(2) : null;
	}

	private boolean write(SelectionKey key, EpmdResponse response) throws IOException {
		this.channel.write(response.bytes());
		if (response.bytes().hasRemaining()) {
			key.interestOps(SelectionKey.OP_WRITE);
			return true;
		}
		key.interestOps(SelectionKey.OP_READ);
		this.input = ByteBuffer.allocate(1);
		return response.registeredName() != null;
	}

	private boolean isLocal() {
		try {
			return LocalAddresses.isLocal(((InetSocketAddress) this.channel.getRemoteAddress()).getAddress());
		}
		catch (IOException ex) {
			return false;
		}
	}

	void close() {
		QuietClose.close(this.channel);
	}

}
