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
record EpmdAnswer(ByteBuffer bytes, @Nullable String registeredName) {

	static EpmdAnswer thenClose(ByteBuffer bytes) {
		return new EpmdAnswer(bytes, null);
	}

}
