package io.macula.gossip.service.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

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
import io.macula.gossip.support.logging.LogText;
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
	 * The last message of a node that stops normally.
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
	 * Decode a metadata message.
	 * @param sender the node that sent it
	 * @param body the message
	 * @param refused receives the reason if the metadata is malformed, describes another
	 * node or exceeds a limit
	 * @return the metadata, or {@code null} if it is refused or the message is of another
	 * kind
	 */
	public static @Nullable PublishedMetadata read(NodeName sender, Term body, Consumer<String> refused) {
		if (!(body instanceof TupleTerm tuple) || tuple.size() == 0 || !TAG.equals(tuple.get(0))) {
			return null;
		}
		try {
			return read(sender, tuple);
		}
		catch (IllegalArgumentException ex) {
			refused.accept(LogText.messageOf(ex));
			return null;
		}
	}

	private static PublishedMetadata read(NodeName sender, TupleTerm tuple) {
		Readiness readiness = (tuple.size() == 4) ? readiness(tuple.get(3)) : Readiness.UNREPORTED;
		if (tuple.size() < 3 || tuple.size() > 4 || !AtomTerm.of(sender.value()).equals(tuple.get(1))
				|| !(tuple.get(2) instanceof MapTerm map) || readiness == null) {
			throw new IllegalArgumentException("The message must have the form {metadata, node(), Map}");
		}
		if (map.size() > MAX_ENTRIES + 1) {
			throw tooManyEntries(map.size());
		}
		Map<String, String> metadata = new LinkedHashMap<>();
		for (Map.Entry<Term, Term> entry : map.entries()) {
			String key = text(entry.getKey(), "");
			String value = text(entry.getValue(), key);
			checkLength(key, value);
			metadata.put(key, value);
		}
		String application = metadata.remove(APPLICATION);
		checked(metadata);
		return new PublishedMetadata((application != null) ? application.strip() : null, metadata, readiness);
	}

	private static @Nullable Readiness readiness(Term term) {
		if (term instanceof MapTerm map && map.get(SERIAL) instanceof IntegerTerm serial && serial.isLong()) {
			return new Readiness(AtomTerm.TRUE.equals(map.get(READY)), serial.longValue());
		}
		return null;
	}

	/**
	 * Validate a node's metadata.
	 * @throws IllegalArgumentException if other nodes would reject it
	 */
	public static Map<String, String> checked(Map<String, String> metadata) {
		if (metadata.size() > MAX_ENTRIES) {
			throw tooManyEntries(metadata.size());
		}
		if (metadata.containsKey(APPLICATION)) {
			throw new IllegalArgumentException(
					"The metadata key '" + APPLICATION + "' is reserved for the application name");
		}
		metadata.forEach(Metadata::checkLength);
		int bytes = TermEncoder.encode(Term.of(metadata)).length;
		if (bytes > MAX_BYTES) {
			throw new IllegalArgumentException(
					"The metadata is " + bytes + " bytes in total; the limit is " + MAX_BYTES);
		}
		return Map.copyOf(metadata);
	}

	private static void checkLength(String key, String value) {
		if (key.length() > MAX_CHARACTERS || value.length() > MAX_CHARACTERS) {
			throw tooLong(key);
		}
	}

	private static IllegalArgumentException tooManyEntries(int count) {
		return new IllegalArgumentException("The metadata has " + count + " entries; the limit is " + MAX_ENTRIES);
	}

	private static IllegalArgumentException tooLong(String key) {
		return new IllegalArgumentException(
				describeEntry(key) + " is too long; the limit is " + MAX_CHARACTERS + " characters");
	}

	private static String describeEntry(String key) {
		return key.isEmpty() ? "A metadata entry" : "The metadata entry '" + LogText.sanitize(key, 50) + "'";
	}

	private static String text(Term term, String key) {
		if (term instanceof BinaryTerm binary) {
			if (binary.length() > MAX_CHARACTERS * MAX_BYTES_PER_CHARACTER) {
				throw tooLong(key);
			}
			String text = binary.utf8();
			if (text != null) {
				return text;
			}
		}
		if (term instanceof AtomTerm atom) {
			return atom.name();
		}
		if (term instanceof FloatTerm number) {
			return String.valueOf(number.value());
		}
		// Formatting a one-megabyte integer in decimal would take seconds
		if (term instanceof IntegerTerm number && number.isLong()) {
			return String.valueOf(number.longValue());
		}
		throw new IllegalArgumentException(
				describeEntry(key) + " must consist of UTF-8 binaries, atoms or numbers of at most 64 bits");
	}

}
