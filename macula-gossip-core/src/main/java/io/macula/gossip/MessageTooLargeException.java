package io.macula.gossip;

/**
 * Exception thrown when a message exceeds the maximum message size. The message was not
 * sent and retrying cannot succeed. The link remains open. The exception message includes
 * the size, the limit and a remedy.
 */
@SuppressWarnings("serial")
public final class MessageTooLargeException extends IllegalArgumentException {

	private final long size;

	private final long limit;

	/**
	 * Create an exception.
	 * @param node the destination node
	 * @param size the encoded size of the message in bytes
	 * @param limit the maximum size in bytes
	 */
	public MessageTooLargeException(NodeName node, long size, long limit) {
		super("Message to %s is %d bytes, above the limit of %d; split it, or send a reference to the data"
			.formatted(node, size, limit));
		this.size = size;
		this.limit = limit;
	}

	/**
	 * Return the size of the message.
	 * @return the encoded size in bytes, including addressing information
	 */
	public long getSize() {
		return this.size;
	}

	/**
	 * Return the maximum message size.
	 * @return the maximum encoded size in bytes
	 */
	public long getLimit() {
		return this.limit;
	}

}
