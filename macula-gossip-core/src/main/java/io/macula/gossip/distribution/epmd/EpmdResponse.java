package io.macula.gossip.distribution.epmd;

import java.nio.ByteBuffer;

import org.jspecify.annotations.Nullable;

/**
 * The embedded EPMD's response to a request.
 *
 * @param bytes the bytes to send
 * @param registeredName the name that stays registered while the connection is open, or
 * {@code null} if the connection must be closed after the response
 */
record EpmdResponse(ByteBuffer bytes, @Nullable String registeredName) {

	static EpmdResponse thenClose(ByteBuffer bytes) {
		return new EpmdResponse(bytes, null);
	}

}
