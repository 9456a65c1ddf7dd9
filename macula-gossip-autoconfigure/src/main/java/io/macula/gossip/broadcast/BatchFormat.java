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
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Writes and reads batches. A batch is a map with the binary keys {@code stream},
 * {@code confirmed}, {@code last} and {@code events}. Between JVM nodes an event is
 * <code>{Sequence, Name, Payload, Headers}</code>, and the response is
 * <code>#{accepted => Count}</code>. For BEAM nodes an event is a map with {@code name}
 * and {@code data}, and any response accepts all.
 */
public final class BatchFormat {

	private static final AtomTerm ACCEPTED = AtomTerm.of("accepted");

	private final @Nullable GossipMessageConverter converter;

	public BatchFormat(@Nullable GossipMessageConverter converter) {
		this.converter = converter;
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
		return (term instanceof MapTerm map && get(map, "events") instanceof ListTerm list
				&& list.elements().stream().allMatch(TupleTerm.class::isInstance)) ? read(term) : null;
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

	public static Term response(int accepted) {
		return MapTerm.of(ACCEPTED, IntegerTerm.of(accepted));
	}

	/**
	 * Return how many items a JVM node accepted, or -1 if the response is a BEAM node's.
	 */
	static long accepted(@Nullable Term response) {
		return (response instanceof MapTerm map && map.get(ACCEPTED) instanceof IntegerTerm count) ? number(count) : -1;
	}

	private GossipMessageConverter converter() {
		Assert.state(this.converter != null, "No JSON converter is available; add spring-boot-starter-jackson");
		return this.converter;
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

	private static long number(@Nullable Term term) {
		return (term instanceof IntegerTerm number && number.isLong()) ? Math.max(0, number.longValue()) : 0;
	}

	private static String text(@Nullable Term term) {
		if (term != null && term.toJava() instanceof String text) {
			return text;
		}
		throw new IllegalArgumentException("an event's name and headers must be strings");
	}

}
