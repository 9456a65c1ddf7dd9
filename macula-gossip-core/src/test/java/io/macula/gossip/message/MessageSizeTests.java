package io.macula.gossip.message;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TermLimits;
import io.macula.gossip.etf.TupleTerm;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the limit that {@link MessageCodec} puts on the number of values in a
 * message.
 */
class MessageSizeTests {

	private final MessageCodec codec = new MessageCodec(null);

	/**
	 * The sender must enforce the limit, because the receiver would drop an oversized
	 * message without notifying the sender.
	 */
	@Test
	void codecShouldRefuseToWriteAMessageWithTooManyValues() throws Exception {
		List<Integer> largestAllowed = Collections.nCopies(TypedWriter.MAX_VALUES - 2, 1);
		Term call = TupleTerm.of(AtomTerm.of("$gen_call"), ListTerm.EMPTY, this.codec.write(largestAllowed, true));
		assertThat(new TermDecoder(TermLimits.DEFAULTS).decode(TermEncoder.encode(call))).isEqualTo(call);
		Term terms = ListTerm.of(Collections.nCopies(TypedWriter.MAX_VALUES, AtomTerm.of("a")));
		for (Object value : List.of(Collections.nCopies(TypedWriter.MAX_VALUES - 1, 1), terms,
				Collections.nCopies(TypedWriter.MAX_VALUES / 3, BigDecimal.ONE))) {
			assertThatIllegalArgumentException().isThrownBy(() -> this.codec.write(value, true))
				.withMessageContaining("99900 values");
		}
	}

}
