package io.macula.gossip.distribution.link;

import java.io.IOException;
import java.nio.ByteBuffer;

import io.macula.gossip.distribution.frame.ByteBudget;

/**
 * Receives the messages and close notifications of links.
 */
public interface LinkReceiver {

	/**
	 * Return the memory that all links share.
	 * @return the memory
	 */
	LinkMemory memory();

	/**
	 * Handle a message. Called on the link's reader thread, so it must return quickly.
	 * @param link the link
	 * @param frame the message, without its length prefix
	 * @param reservation the message's memory reservation, released after this call
	 * unless it was handed over
	 * @throws IOException if the frame is malformed, which closes the link
	 */
	void received(Link link, ByteBuffer frame, ByteBudget.Reservation reservation) throws IOException;

	/**
	 * Handle a dropped message. Called on the link's reader thread, so it must return
	 * quickly.
	 * @param link the link
	 * @param beginning the part of the message that was read
	 * @param reason why the message was dropped
	 */
	void dropped(Link link, ByteBuffer beginning, String reason);

	/**
	 * Handle a closed link. Called on any thread, and again when the reader thread ends.
	 * @param link the link
	 * @param reason why the link was closed
	 */
	void closed(Link link, String reason);

}
