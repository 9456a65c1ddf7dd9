package io.macula.gossip.broadcast;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.support.DeferredConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Writes and reads batches. A packed batch is
 * <code>{batch, Stream, Confirmed, First, Last, [Item]}</code>. Nodes that do not take it
 * get a map with the binary keys {@code stream}, {@code confirmed}, {@code last} and
 * {@code events}. There, an event is <code>{Sequence, Name, Payload, Headers}</code> for
 * JVM nodes, and a map with {@code name} and {@code data} for BEAM nodes.
 *
 * @see PackedItem
 * @see Confirmation
 */
public final class BatchFormat {

	private static final AtomTerm PACKED = AtomTerm.of("batch");

	private final @Nullable GossipMessageConverter converter;

	public BatchFormat(@Nullable GossipMessageConverter converter) {
		this.converter = converter;
	}

	Term write(PackedBatch batch, ReceiverKind kind) {
		if (kind != ReceiverKind.STREAMING) {
			return write(batch.unpack(), kind == ReceiverKind.OLDER_JVM);
		}
		return TupleTerm.of(PACKED, IntegerTerm.of(batch.stream()), IntegerTerm.of(batch.confirmed()),
				IntegerTerm.of(batch.first()), IntegerTerm.of(batch.last()), ListTerm.of(batch.items()));
	}

	public Term write(Batch batch, boolean forJvm) {
		List<Term> events = new ArrayList<>(batch.entries().size());
		for (Batch.Entry entry : batch.entries()) {
			Item item = entry.item();
			events.add(forJvm ? TupleTerm.of(IntegerTerm.of(entry.sequence()), BinaryTerm.ofUtf8(item.name()),
					BinaryTerm.wrap(item.payload()), item.headers().isEmpty() ? MapTerm.EMPTY : Term.of(item.headers()))
					: Term.of(Map.of("sequence", entry.sequence(), "name", item.name(), "data",
							Term.of(converter().read(item.payload(), Object.class)), "headers", item.headers())));
		}
		return Term.of(Map.of("stream", batch.stream(), "confirmed", batch.confirmed(), "last", batch.last(), "events",
				ListTerm.of(events)));
	}

	/**
	 * Read a batch, or a single event of a BEAM node.
	 * @throws RuntimeException if the term is neither
	 */
	Batch read(@Nullable Term term) {
		if (term instanceof TupleTerm tuple && tuple.size() >= 6 && tuple.get(0).equals(PACKED)
				&& tuple.get(5) instanceof ListTerm items) {
			return new PackedBatch(number(tuple.get(1)), number(tuple.get(2)), number(tuple.get(3)),
					number(tuple.get(4)), items.elements().stream().map(BatchFormat::binary).toList())
				.unpack();
		}
		if (!(term instanceof MapTerm map)) {
			throw new IllegalArgumentException("the message is not a map");
		}
		List<Term> events = (get(map, "events") instanceof ListTerm list) ? list.elements() : List.of(map);
		return new Batch(number(get(map, "stream")), number(get(map, "confirmed")), number(get(map, "last")),
				events.stream().map(this::entry).toList());
	}

	/**
	 * Read a batch if that needs no JSON converter, which may run the application's code.
	 */
	@Nullable Batch readFromJvm(@Nullable Term term) {
		return (term instanceof TupleTerm || (term instanceof MapTerm map && get(map, "events") instanceof ListTerm list
				&& list.elements().stream().allMatch(TupleTerm.class::isInstance))) ? read(term) : null;
	}

	private static BinaryTerm binary(Term term) {
		if (term instanceof BinaryTerm binary) {
			return binary;
		}
		throw new IllegalArgumentException("a packed event is not a binary");
	}

	private Batch.Entry entry(Term term) {
		if (term instanceof TupleTerm tuple && tuple.size() >= 4 && tuple.get(2) instanceof BinaryTerm payload) {
			return new Batch.Entry(number(tuple.get(0)),
					new Item(text(tuple.get(1)), payload.bytes(), headers(tuple.get(3))));
		}
		if (term instanceof MapTerm map && get(map, "data") instanceof MapTerm data) {
			return new Batch.Entry(number(get(map, "sequence")),
					new Item(text(get(map, "name")), converter().write(data.toJava()), headers(get(map, "headers"))));
		}
		throw new IllegalArgumentException("an event needs a 'name', and a map as its 'data'");
	}

	/**
	 * Return the response of a node that takes a call for each batch.
	 */
	public static Term response(int accepted) {
		return Confirmation.write(accepted);
	}

	private GossipMessageConverter converter() {
		GossipMessageConverter converter = DeferredConverter.resolve(this.converter);
		Assert.state(converter != null, "No JSON converter is available; add spring-boot-starter-jackson");
		return converter;
	}

	private static Map<String, String> headers(@Nullable Term term) {
		if (!(term instanceof MapTerm map) || map.size() == 0) {
			return Map.of();
		}
		Map<String, String> headers = new HashMap<>();
		map.entries().forEach((header) -> headers.put(text(header.getKey()), text(header.getValue())));
		return headers;
	}

	private static @Nullable Term get(MapTerm map, String key) {
		Term value = map.get(BinaryTerm.ofUtf8(key));
		return (value != null) ? value : map.get(AtomTerm.of(key));
	}

	static long number(@Nullable Term term) {
		return (term instanceof IntegerTerm number && number.isLong()) ? Math.max(0, number.longValue()) : 0;
	}

	private static String text(@Nullable Term term) {
		if (term != null && term.toJava() instanceof String text) {
			return text;
		}
		throw new IllegalArgumentException("an event's name and headers must be strings");
	}

}
