package io.macula.gossip.distribution.process;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import io.macula.gossip.distribution.frame.ByteBudget;
import io.macula.gossip.distribution.frame.ControlMessage;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermLimitException;
import io.macula.gossip.etf.TermLimits;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the payloads of messages, and estimates the memory that they take. Immutable.
 */
final class PayloadDecoder {

	/**
	 * Memory overhead of each decoded value while its message waits for the handler.
	 */
	private static final long VALUE_BYTES = 128;

	private final int maxBytes;

	private final TermDecoder standard;

	PayloadDecoder(int maxBytes) {
		this.maxBytes = maxBytes;
		this.standard = decoder(TermLimits.DEFAULTS.elements(), maxBytes);
	}

	static TermDecoder decoder(int maxValues, int maxBytes) {
		return new TermDecoder(new TermLimits(TermLimits.DEFAULTS.depth(), maxValues, maxBytes), true);
	}

	/**
	 * Decode a payload within the default limit of values.
	 */
	Term decode(ControlMessage control) throws IOException {
		return control.message(this.standard);
	}

	/**
	 * Decode a payload with as many values as the reservation can be raised for.
	 * @return the payload, or {@code null} if there is no memory for its values
	 */
	@Nullable Term decodeLarge(ControlMessage control, ByteBudget.Reservation reservation) throws IOException {
		long bytes = control.messageBytes();
		TermDecoder decoder = this.standard;
		long values = TermLimits.DEFAULTS.elements();
		while (true) {
			try {
				return control.message(decoder);
			}
			catch (TermLimitException ex) {
				// No value takes less than a byte
				if (values >= Math.min(bytes, this.maxBytes)) {
					throw ex;
				}
				values += values / 2;
				if (!reservation.raise(bytes + VALUE_BYTES * values)) {
					return null;
				}
				decoder = decoder((int) values, this.maxBytes);
			}
		}
	}

	static long memoryOf(Term term) {
		long bytes = VALUE_BYTES;
		if (term instanceof MapTerm map) {
			for (Map.Entry<Term, Term> entry : map.entries()) {
				bytes += memoryOf(entry.getKey()) + memoryOf(entry.getValue());
			}
		}
		else if (term instanceof TupleTerm || term instanceof ListTerm) {
			List<Term> elements = (term instanceof TupleTerm tuple) ? tuple.elements() : ((ListTerm) term).elements();
			for (Term element : elements) {
				bytes += memoryOf(element);
			}
			Term tail = (term instanceof ListTerm list) ? list.tail() : null;
			bytes += (tail != null) ? memoryOf(tail) : 0;
		}
		return bytes;
	}

}
