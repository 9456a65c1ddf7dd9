package io.macula.gossip.service.config;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.MalformedTermException;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermLimits;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.testing.ParserCost;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link Metadata}. Received metadata may be rejected. If it is accepted,
 * it must be within the size limits and valid for sending.
 */
class MetadataFuzzTests {

	private static final ParserCost COST = new ParserCost(MetadataFuzzTests.class, 64);

	private static final NodeName SENDER = NodeName.of("a@host");

	private final TermDecoder decoder = new TermDecoder(new TermLimits(64, 5_000, 100_000));

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyMapShouldBeReadWithinTheLimitsOrRejected(byte[] bytes) {
		Term term;
		try {
			term = this.decoder.decode(bytes);
		}
		catch (MalformedTermException ex) {
			return;
		}
		Metadata.isRequest(term);
		assertRejectedOrRoundTrips(term, bytes);
		assertRejectedOrRoundTrips(TupleTerm.of(AtomTerm.of("metadata"), AtomTerm.of(SENDER.value()), term), bytes);
	}

	private static void assertRejectedOrRoundTrips(Term term, byte[] bytes) {
		COST.of(bytes, 0, () -> read(SENDER, term));
		PublishedMetadata published = read(SENDER, term);
		if (published != null) {
			assertThat(Metadata.checked(published.metadata())).isEqualTo(published.metadata());
			assertThat(read(SENDER, Metadata.message(SENDER, published))).isEqualTo(published);
		}
	}

	private static PublishedMetadata read(NodeName sender, Term term) {
		return Metadata.read(sender, term, (problem) -> assertThat(problem).doesNotContain("\n"));
	}

}
