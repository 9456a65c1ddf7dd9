package io.macula.gossip.broadcast.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.support.conversion.DeferredConverter;
import io.macula.gossip.support.conversion.JsonLimits;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Writes and reads batches. A packed batch is
 * <code>{batch, Stream, Confirmed, First, Last, [Item]}</code>. BEAM nodes, and a node
 * whose kind is not known yet, get a map with the binary keys {@code stream},
 * {@code confirmed}, {@code last} and {@code events}. There, an event is a map with
 * {@code name} and {@code data}. A batch that reports earlier items has their age as a
 * seventh element, or under {@code earlier}.
 *
 * @see PackedItem
 * @see Confirmation
 */
public final class BatchFormat {

	private static final AtomTerm PACKED = AtomTerm.of("batch");

	private static final String TOO_LARGE = "an event exceeds 1 MiB as JSON. Send an identifier instead, and let the receivers load the data.";

	private static final long MAX_BATCH_BYTES = Runtime.getRuntime().maxMemory() / 4;

	private final @Nullable GossipMessageConverter converter;

	public BatchFormat(@Nullable GossipMessageConverter converter) {
		this.converter = converter;
	}

	public Term write(PackedBatch batch, ReceiverKind kind) {
		return (kind == ReceiverKind.STREAMING) ? packed(batch) : map(batch.unpack());
	}

	/**
	 * Return a message for a JVM node with one item that has no number.
	 */
	public static Term single(Item item) {
		return packed(new PackedBatch(0, 0, 0, 0, List.of(PackedItem.of(item).binary()), Batch.NONE));
	}

	private static Term packed(PackedBatch batch) {
		List<Term> elements = new ArrayList<>(
				List.of(PACKED, IntegerTerm.of(batch.stream()), IntegerTerm.of(batch.confirmed()),
						IntegerTerm.of(batch.first()), IntegerTerm.of(batch.last()), ListTerm.of(batch.items())));
		if (batch.earlierAge() != Batch.NONE) {
			elements.add(IntegerTerm.of(batch.earlierAge()));
		}
		return TupleTerm.of(elements.toArray(Term[]::new));
	}

	private Term map(Batch batch) {
		List<Term> events = new ArrayList<>(batch.entries().size());
		for (Batch.Entry entry : batch.entries()) {
			Item item = entry.item();
			events.add(Term.of(Map.of("sequence", entry.sequence(), "name", item.name(), "data", data(item), "headers",
					item.headers())));
		}
		Map<String, Object> map = new HashMap<>(Map.of("stream", batch.stream(), "confirmed", batch.confirmed(), "last",
				batch.last(), "events", ListTerm.of(events)));
		if (batch.earlierAge() != Batch.NONE) {
			map.put("earlier", batch.earlierAge());
		}
		return Term.of(map);
	}

	public Term data(Item item) {
		return Term.of(converter().read(item.payload(), Object.class));
	}

	/**
	 * Read a batch, or a single event of a BEAM node.
	 * @param refused receives the failure of each event that is left out of the batch
	 * @throws RuntimeException if the term is neither
	 */
	public Batch read(@Nullable Term term, Consumer<RuntimeException> refused) {
		if (term instanceof TupleTerm tuple && tuple.size() >= 6 && tuple.get(0).equals(PACKED)
				&& tuple.get(5) instanceof ListTerm items) {
			return new PackedBatch(number(tuple.get(1)), number(tuple.get(2)), number(tuple.get(3)),
					number(tuple.get(4)), items.elements().stream().map(BatchFormat::binary).toList(),
					age((tuple.size() > 6) ? tuple.get(6) : null))
				.unpack();
		}
		if (!(term instanceof MapTerm map)) {
			throw new IllegalArgumentException("the message is not a map");
		}
		List<Term> events = (get(map, "events") instanceof ListTerm list) ? list.elements() : List.of(map);
		List<Batch.Entry> entries = new ArrayList<>(events.size());
		long size = 0;
		for (Term event : events) {
			try {
				Assert.isTrue(size <= MAX_BATCH_BYTES, "its events take more than a quarter of the heap as JSON");
				Batch.Entry entry = entry(event);
				size += entry.item().payload().length;
				entries.add(entry);
			}
			catch (RuntimeException ex) {
				refused.accept(ex);
			}
		}
		return new Batch(number(get(map, "stream")), number(get(map, "confirmed")), number(get(map, "last")), entries,
				age(get(map, "earlier")));
	}

	/**
	 * Read a batch if that needs no JSON converter, which may run the application's code.
	 */
	public @Nullable Batch readFromJvm(@Nullable Term term) {
		return (term instanceof TupleTerm || (term instanceof MapTerm map && get(map, "events") instanceof ListTerm list
				&& list.elements().isEmpty())) ? read(term, (failure) -> {
				}) : null;
	}

	private static BinaryTerm binary(Term term) {
		if (term instanceof BinaryTerm binary) {
			return binary;
		}
		throw new IllegalArgumentException("a packed event is not a binary");
	}

	private Batch.Entry entry(Term term) {
		if (term instanceof MapTerm map && get(map, "data") instanceof MapTerm data) {
			return new Batch.Entry(number(get(map, "sequence")),
					new Item(text(get(map, "name")), json(data), headers(get(map, "headers"))));
		}
		throw new IllegalArgumentException("an event needs a 'name', and a map as its 'data'");
	}

	private byte[] json(MapTerm data) {
		Object value = data.toJava();
		Assert.isTrue(!JsonLimits.exceeds(value, Item.MAX_PAYLOAD_BYTES), TOO_LARGE);
		byte[] json = converter().write(value);
		Assert.isTrue(json.length <= Item.MAX_PAYLOAD_BYTES, TOO_LARGE);
		return json;
	}

	/**
	 * Return the response of a JVM node that confirms every item.
	 */
	public static Term confirmationOfAll() {
		SequenceRanges all = new SequenceRanges();
		all.add(1, Long.MAX_VALUE);
		return Confirmation.write(Integer.MAX_VALUE, all.toTerm());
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

	private static long age(@Nullable Term term) {
		return (term != null) ? number(term) : Batch.NONE;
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
