package io.macula.gossip.broadcast.wire;

/**
 * The batch format that a node accepts, as its last {@link Confirmation} showed.
 */
public enum ReceiverKind {

	/**
	 * It has not responded on the current link, so it gets an empty batch first.
	 */
	UNKNOWN,

	/**
	 * It takes a call for each batch, with events as maps.
	 */
	BEAM,

	/**
	 * It takes packed batches as plain messages too, and confirms them at the next call.
	 */
	STREAMING

}
