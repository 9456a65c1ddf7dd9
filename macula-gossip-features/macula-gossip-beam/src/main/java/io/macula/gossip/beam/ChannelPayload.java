package io.macula.gossip.beam;

import java.util.Map;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.FloatTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.support.logging.LogText;

import org.springframework.util.Assert;

/**
 * Checks what is pushed to a channel. Phoenix encodes it in the PubSub's shared process,
 * which crashes on anything that it cannot encode.
 */
final class ChannelPayload {

	private static final AtomTerm BINARY = AtomTerm.of("binary");

	/**
	 * A binary frame has one byte each for the lengths of its topic and event.
	 */
	private static final int MAX_NAME_BYTES = 255;

	private ChannelPayload() {
	}

	static Term binary(String topic, String event, byte[] data) {
		Assert.isTrue(
				BinaryTerm.ofUtf8(topic).length() <= MAX_NAME_BYTES
						&& BinaryTerm.ofUtf8(event).length() <= MAX_NAME_BYTES,
				"The topic and event of a binary push must have at most 255 bytes each");
		return TupleTerm.of(BINARY, BinaryTerm.of(data));
	}

	/**
	 * Return the data of a binary push, or else the payload itself.
	 */
	static Term unwrap(Term payload) {
		return (payload instanceof TupleTerm pair && pair.size() == 2 && pair.get(0).equals(BINARY)) ? pair.get(1)
				: payload;
	}

	static Term json(Term payload) {
		Assert.isTrue(payload instanceof MapTerm,
				"The payload for a Phoenix channel must be a record, an object, a map or a byte[]");
		check(payload, "payload");
		return payload;
	}

	private static void check(Term term, String path) {
		if (term instanceof MapTerm map && map.get(Structs.STRUCT) == null) {
			for (Map.Entry<Term, Term> entry : map.entries()) {
				require(isScalar(entry.getKey()), "a key of " + path);
				if (!isScalar(entry.getValue())) {
					check(entry.getValue(), path + "." + entry.getKey().toJava());
				}
			}
		}
		else if (term instanceof ListTerm list && list.isProper()) {
			list.elements().forEach((element) -> check(element, path));
		}
		else {
			require(isScalar(term), path);
		}
	}

	private static boolean isScalar(Term term) {
		return term instanceof AtomTerm || term instanceof IntegerTerm || term instanceof FloatTerm
				|| (term instanceof BinaryTerm binary && binary.utf8() != null);
	}

	private static void require(boolean encodable, String path) {
		Assert.isTrue(encodable,
				() -> "Phoenix cannot encode %s as JSON, because it is raw bytes, a tuple, a struct or another term. Convert it to text, or push a byte[] as the whole payload."
					.formatted(LogText.sanitize(path)));
	}

}
