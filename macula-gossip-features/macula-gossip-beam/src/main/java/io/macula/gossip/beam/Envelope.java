package io.macula.gossip.beam;

import java.util.Map;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

/**
 * A broadcast message, split into its event and its payload.
 *
 * @param message the message as it was sent
 * @param event the tag of a pair or the event of a channel broadcast, or {@code null}
 * @param payload what remains
 */
record Envelope(Term message, @Nullable String event, Term payload) {

	private static final String CHANNEL_BROADCAST = "Phoenix.Socket.Broadcast";

	private static final String MODULE_PREFIX = "Elixir.";

	/**
	 * Roughly what a decoded value takes beside its content.
	 */
	private static final int VALUE_BYTES = 64;

	static Envelope open(Term message) {
		if (message instanceof TupleTerm pair && pair.size() == 2 && pair.get(0) instanceof AtomTerm tag) {
			return new Envelope(message, tag.name(), pair.get(1));
		}
		if (message instanceof MapTerm map && Structs.moduleOf(map).equals(CHANNEL_BROADCAST)
				&& Structs.field(map, "event") instanceof BinaryTerm event) {
			return new Envelope(message, event.utf8(), Structs.field(map, "payload"));
		}
		return new Envelope(message, null, message);
	}

	/**
	 * Open a message for a listener that names an event. That also recognizes
	 * <code>{Sender, :event, payload}</code>.
	 */
	static Envelope openForEvent(Term message) {
		if (message instanceof TupleTerm triple && triple.size() == 3 && isModule(triple.get(0))
				&& triple.get(1) instanceof AtomTerm event) {
			return new Envelope(message, event.name(), triple.get(2));
		}
		return open(message);
	}

	/**
	 * Return whether the message has an event. A module as a tag names the sender.
	 */
	boolean hasEvent() {
		return this.event != null && !this.event.startsWith(MODULE_PREFIX);
	}

	private static boolean isModule(Term term) {
		return term instanceof AtomTerm atom && atom.name().startsWith(MODULE_PREFIX);
	}

	static Term forChannel(String topic, String event, Term payload) {
		return Structs.of(CHANNEL_BROADCAST,
				Map.<String, Object>of("topic", topic, "event", event, "payload", payload));
	}

	/**
	 * Estimate the heap that the message takes.
	 */
	long size() {
		return size(this.message);
	}

	private static long size(Term term) {
		long size = VALUE_BYTES;
		if (term instanceof BinaryTerm binary) {
			size += binary.length();
		}
		else if (term instanceof MapTerm map) {
			for (Map.Entry<Term, Term> entry : map.entries()) {
				size += size(entry.getKey()) + size(entry.getValue());
			}
		}
		else if (term instanceof TupleTerm || (term instanceof ListTerm list && list.isProper())) {
			for (Term element : (term instanceof TupleTerm tuple) ? tuple.elements() : ((ListTerm) term).elements()) {
				size += size(element);
			}
		}
		else if (term instanceof AtomTerm atom) {
			size += atom.name().length();
		}
		else if (!(term instanceof IntegerTerm number && number.isLong())) {
			size += TermEncoder.encode(term).length * ((term instanceof ListTerm) ? (long) VALUE_BYTES : 1);
		}
		return size;
	}

}
