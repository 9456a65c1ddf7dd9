package io.macula.gossip.etf;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.testing.ParserCost;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link TermDecoder}. Every input must decode to a term that survives a
 * round trip, or cause a {@link MalformedTermException}.
 */
class TermFuzzTests {

	private static final TermLimits LIMITS = new TermLimits(256, 5_000, 100_000);

	/**
	 * Allows the decoder to allocate 400 bytes per input byte. This is enough because an
	 * input byte encodes at most one value, and decoding a value allocates at most 300
	 * bytes.
	 */
	private static final ParserCost COST = new ParserCost(TermFuzzTests.class, 400);

	/**
	 * The extra memory allowance for a compressed input, expressed in input bytes.
	 * {@link #COST} limits memory by input length, so the test counts a compressed input
	 * as this many bytes longer. The allowance covers two buffers of the maximum term
	 * size, plus the maximum number of decoded values.
	 */
	private static final long INFLATED = 2L * LIMITS.bytes() / 400 + LIMITS.elements();

	private final TermDecoder decoder = new TermDecoder(LIMITS);

	private final TermDecoder zeroCopyDecoder = new TermDecoder(LIMITS, true);

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyBytesShouldDecodeOrBeMalformed(byte[] bytes) throws Exception {
		boolean compressed = bytes.length > 1 && bytes[1] == Tag.COMPRESSED;
		COST.of(bytes, compressed ? INFLATED : 0, () -> isTerm(bytes));
		if (isTerm(bytes)) {
			Term term = this.decoder.decode(bytes);
			Term again = this.decoder.decode(TermEncoder.encode(term));
			assertThat(again).isEqualTo(term).hasSameHashCodeAs(term);
			assertThat(TermOrder.INSTANCE.compare(again, term)).isZero();
			Term uncopied = this.zeroCopyDecoder.decode(bytes);
			assertThat(uncopied).isEqualTo(term).hasSameHashCodeAs(term).hasToString(term.toString());
			assertThat(TermEncoder.encode(uncopied)).isEqualTo(TermEncoder.encode(term));
			assertThat(term.toString()).isNotEmpty();
			term.toJava();
		}
	}

	private boolean isTerm(byte[] bytes) {
		try {
			this.decoder.decode(bytes);
			return true;
		}
		catch (MalformedTermException ex) {
			return false;
		}
	}

}
