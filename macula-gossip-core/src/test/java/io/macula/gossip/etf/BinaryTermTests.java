package io.macula.gossip.etf;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link BinaryTerm}.
 */
class BinaryTermTests {

	@Test
	void modifyingTheSourceArrayShouldNotChangeTheTerm() {
		byte[] bytes = { 1, 2 };
		BinaryTerm term = BinaryTerm.of(bytes);
		bytes[0] = 9;
		assertThat(term.bytes()).containsExactly(1, 2);
	}

	@Test
	void modifyingTheReturnedArrayShouldNotChangeTheTerm() {
		BinaryTerm term = BinaryTerm.of((byte) 1, (byte) 2);
		term.bytes()[0] = 9;
		assertThat(term).isEqualTo(BinaryTerm.of((byte) 1, (byte) 2));
		assertThat(term.asBuffer().isReadOnly()).isTrue();
		assertThat(term.asBuffer().remaining()).isEqualTo(2);
	}

	@Test
	void zeroCopyDecoderShouldCopySmallBinariesButNotLargeOnes() throws Exception {
		byte[] encoded = TermEncoder.encode(TupleTerm.of(BinaryTerm.ofUtf8("a"), BinaryTerm.ofUtf8("grüße, länger")));
		TupleTerm tuple = (TupleTerm) new TermDecoder(TermLimits.DEFAULTS, true).decode(encoded);
		assertThat(tuple.get(1)).isEqualTo(BinaryTerm.ofUtf8("grüße, länger"))
			.hasSameHashCodeAs(BinaryTerm.ofUtf8("grüße, länger"))
			.hasToString("<<\"grüße, länger\"/utf8>>");
		assertThat(TermEncoder.encode(tuple)).isEqualTo(encoded);
		Arrays.fill(encoded, (byte) 'x');
		assertThat(((BinaryTerm) tuple.get(0)).utf8()).as("a small binary is copied out of the input array")
			.isEqualTo("a");
		assertThat(((BinaryTerm) tuple.get(1)).utf8()).as("a large binary shares the input array")
			.isEqualTo("x".repeat(16));
		assertThat(((BinaryTerm) tuple.get(1)).asBuffer().remaining()).isEqualTo(16);
	}

	@Test
	void textShouldSurviveARoundTripThroughAUtf8Binary() {
		BinaryTerm term = BinaryTerm.ofUtf8("grüße");
		assertThat(term.bytes()).isEqualTo("grüße".getBytes(StandardCharsets.UTF_8));
		assertThat(term.length()).isEqualTo(7);
		assertThat(term.utf8()).isEqualTo("grüße");
	}

	@Test
	void conversionToTextShouldReturnNullForInvalidUtf8() {
		assertThat(BinaryTerm.of((byte) 0xFF).utf8()).isNull();
		assertThat(BinaryTerm.of((byte) 0xC0, (byte) 0x80).utf8()).as("an overlong encoding is not valid UTF-8")
			.isNull();
		assertThat(BinaryTerm.of((byte) 0xED, (byte) 0xA0, (byte) 0x80).utf8())
			.as("an encoded surrogate is not valid UTF-8")
			.isNull();
	}

	@Test
	void textWithAnUnpairedSurrogateShouldBeRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> BinaryTerm.ofUtf8("\uD83D"));
	}

}
