package io.macula.gossip.broadcast.wire;

import java.util.Map;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * A node's response to a batch. A JVM node responds with
 * <code>#{accepted => Count}</code>, the number of leading items that it queued. For a
 * batch with numbers, it adds <code>received => [{First, Last}]</code>, which also covers
 * earlier batches. Any other response to such a batch is a BEAM node's, and accepts all.
 *
 * @param kind what the response shows about the node
 * @param received the numbers of the items that the node queued
 */
public record Confirmation(ReceiverKind kind, SequenceRanges received) {

	private static final AtomTerm ACCEPTED = AtomTerm.of("accepted");

	private static final AtomTerm RECEIVED = AtomTerm.of("received");

	public static Term write(int accepted) {
		return MapTerm.of(ACCEPTED, IntegerTerm.of(accepted));
	}

	public static Term write(int accepted, ListTerm received) {
		return MapTerm.of(Map.<Term, Term>of(ACCEPTED, IntegerTerm.of(accepted), RECEIVED, received));
	}

	public static Confirmation read(@Nullable Term response, PackedBatch batch) {
		if (response instanceof MapTerm map && map.get(ACCEPTED) instanceof IntegerTerm
				&& map.get(RECEIVED) instanceof ListTerm received) {
			return new Confirmation(ReceiverKind.STREAMING, SequenceRanges.of(received));
		}
		SequenceRanges all = new SequenceRanges();
		all.add(batch.first(), batch.first() + batch.items().size() - 1);
		return new Confirmation(ReceiverKind.BEAM, all);
	}

}
