package io.macula.gossip.etf;

/**
 * Thrown when a term exceeds the {@link TermLimits}. The bytes are not necessarily
 * invalid: a receiver with higher limits might decode them.
 */
public final class TermLimitException extends MalformedTermException {

	TermLimitException(int offset, String place, String why) {
		super(offset, place, why);
	}

}
