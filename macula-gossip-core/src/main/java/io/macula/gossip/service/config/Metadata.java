package io.macula.gossip.service.config;

import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.FloatTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.membership.Readiness;
import org.jspecify.annotations.Nullable;

/**
 * Encodes, decodes and validates the metadata that a node publishes over its links.
 * <p>
 * The message <code>{metadata, Node, Map}</code> is sent to the registered name
 * {@code macula_gossip} when a link is established and when the metadata changes. The map
 * includes the application name under a reserved key. A BEAM process that calls that name
 * with {@code metadata} receives the same term. Nodes that negotiated readiness also
 * receive a fourth element, <code>#{ready => Boolean, serial => Integer}</code>.
 */
public final class Metadata {

	/**
	 * The reserved key for the application name.
	 */
	static final String APPLICATION = "spring.application.name";

	static final int MAX_ENTRIES = 64;

	static final int MAX_CHARACTERS = 1024;

	/**
	 * The metadata is sent in one message, together with the node and application names,
	 * and the receiver's message limit may be as low as 64 KB.
	 */
	static final int MAX_BYTES = 48 * 1024;

	private static final int MAX_BYTES_PER_CHARACTER = 4;

	private static final AtomTerm TAG = AtomTerm.of("metadata");

	/**
	 * The last message of a node that stops normally. Older nodes ignore it.
	 */
	public static final AtomTerm LEAVING = AtomTerm.of("leaving");

	private static final AtomTerm READY = AtomTerm.of("ready");

	private static final AtomTerm SERIAL = AtomTerm.of("serial");

	private Metadata() {
	}

	public static Term message(NodeName node, PublishedMetadata published) {
		return TupleTerm.of(TAG, AtomTerm.of(node.value()), entries(published));
	}

	public static Term message(NodeName node, PublishedMetadata published, Readiness readiness) {
		return TupleTerm.of(TAG, AtomTerm.of(node.value()), entries(published),
				Term.of(Map.<Term, Object>of(READY, readiness.ready(), SERIAL, readiness.serial())));
	}

	private static Term entries(PublishedMetadata published) {
		Map<String, String> map = new LinkedHashMap<>(published.metadata());
		String application = published.application();
		if (application != null) {
			map.put(APPLICATION, application.substring(0, Math.min(MAX_CHARACTERS, application.length())));
		}
		return Term.of(map);
	}

	public static boolean isRequest(Term body) {
		return TAG.equals(body);
	}

	/**
	 * Decode a metadata message, or return {@code null} if it is malformed, describes a
	 * node other than its sender or exceeds the limits.
	 */
	public static @Nullable PublishedMetadata read(NodeName sender, Term body) {
		if (!(body instanceof TupleTerm tuple) || tuple.size() < 3 || tuple.size() > 4 || !TAG.equals(tuple.get(0))
				|| !AtomTerm.of(sender.value()).equals(tuple.get(1)) || !(tuple.get(2) instanceof MapTerm map)
				|| map.size() > MAX_ENTRIES + 1) {
			return null;
		}
		Map<String, String> metadata = new LinkedHashMap<>();
		for (Map.Entry<Term, Term> entry : map.entries()) {
			String key = text(entry.getKey());
			String value = text(entry.getValue());
			if (key == null || value == null || key.length() > MAX_CHARACTERS || value.length() > MAX_CHARACTERS) {
				return null;
			}
			metadata.put(key, value);
		}
		String application = metadata.remove(APPLICATION);
		Readiness readiness = (tuple.size() == 4) ? readiness(tuple.get(3)) : Readiness.UNREPORTED;
		return (metadata.size() <= MAX_ENTRIES && readiness != null)
				? new PublishedMetadata(application, metadata, readiness) : null;
	}

	private static @Nullable Readiness readiness(Term term) {
		if (term instanceof MapTerm map && map.get(SERIAL) instanceof IntegerTerm serial && serial.isLong()) {
			return new Readiness(AtomTerm.TRUE.equals(map.get(READY)), serial.longValue());
		}
		return null;
	}

	/**
	 * Validate this node's metadata.
	 * @throws IllegalArgumentException if other nodes would reject it
	 */
	public static Map<String, String> checked(Map<String, String> metadata) {
		if (metadata.size() > MAX_ENTRIES) {
			throw new IllegalArgumentException(
					"The metadata has " + metadata.size() + " entries; the limit is " + MAX_ENTRIES);
		}
		if (metadata.containsKey(APPLICATION)) {
			throw new IllegalArgumentException(
					"The metadata key '" + APPLICATION + "' is reserved for the application name");
		}
		metadata.forEach((key, value) -> {
			if (key.length() > MAX_CHARACTERS || value.length() > MAX_CHARACTERS) {
				throw new IllegalArgumentException("The metadata entry '" + key.substring(0, Math.min(50, key.length()))
						+ "' is too long; the limit is " + MAX_CHARACTERS + " characters");
			}
		});
		int bytes = TermEncoder.encode(Term.of(metadata)).length;
		if (bytes > MAX_BYTES) {
			throw new IllegalArgumentException(
					"The metadata is " + bytes + " bytes in total; the limit is " + MAX_BYTES);
		}
		return Map.copyOf(metadata);
	}

	private static @Nullable String text(Term term) {
		if (term instanceof BinaryTerm binary) {
			return (binary.length() <= MAX_CHARACTERS * MAX_BYTES_PER_CHARACTER) ? binary.utf8() : null;
		}
		if (term instanceof AtomTerm atom) {
			return atom.name();
		}
		if (term instanceof FloatTerm number) {
			return String.valueOf(number.value());
		}
		// Formatting a one-megabyte integer in decimal would take seconds
		return (term instanceof IntegerTerm number && number.isLong()) ? String.valueOf(number.longValue()) : null;
	}

}
