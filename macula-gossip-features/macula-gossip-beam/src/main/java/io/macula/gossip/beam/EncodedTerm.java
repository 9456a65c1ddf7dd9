package io.macula.gossip.beam;

import io.macula.gossip.etf.MalformedTermException;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TermLimits;

/**
 * A term that waits in a queue. A typical struct takes a ninth of the heap this way.
 */
record EncodedTerm(byte[] bytes) {

	/** Roughly what a queue entry takes beside its content. */
	private static final int ENTRY_BYTES = 160;

	private static final TermLimits LIMITS = new TermLimits(TermLimits.MAX_DEPTH, Integer.MAX_VALUE,
			TermLimits.MAX_BYTES);

	static EncodedTerm of(Term term) {
		return new EncodedTerm(TermEncoder.encode(term));
	}

	long size() {
		return ENTRY_BYTES + this.bytes.length;
	}

	Term decode() {
		try {
			return new TermDecoder(LIMITS).decode(this.bytes);
		}
		catch (MalformedTermException ex) {
			throw new IllegalArgumentException(ex.getMessage(), ex);
		}
	}

}
