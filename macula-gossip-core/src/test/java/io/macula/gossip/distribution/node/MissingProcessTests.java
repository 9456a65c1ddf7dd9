package io.macula.gossip.distribution.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.distribution.frame.ControlMessage;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.GenCall;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the exit signals that a node sends for a call to a process that does not exist.
 */
@Timeout(60)
class MissingProcessTests {

	private static final AtomTerm NODE = AtomTerm.of("x@127.0.0.1");

	private static final PidTerm SENDER = new PidTerm(NODE, 1, 0, 77);

	private static final ReferenceTerm CALL = new ReferenceTerm(NODE, 77, List.of(1L));

	private static final ReferenceTerm PROBE = new ReferenceTerm(NODE, 77, List.of(2L));

	@ParameterizedTest
	@CsvSource({ "macula_gossip_events, true, 1", "macula_gossip_events, false, 1", "prices, true, 1",
			"prices, false, 0" })
	void onlyAFeatureOrAMonitorShouldCauseOneSignal(String name, boolean monitored, int signals) throws Exception {
		try (TestNode java = TestNode.start(Loopback.freePort(), "java@127.0.0.1");
				RawLink link = RawLink.open(java.node().port(), NODE.name(), 77, java.name())) {
			if (monitored) {
				link.write(Frames.monitor(SENDER, AtomTerm.of(name), CALL));
			}
			link.write(Frames.sendToName(SENDER, name, GenCall.message(SENDER, CALL, Term.of(7))));
			assertThat(reasonsUpToAProbe(link)).hasSize(signals).allMatch(AtomTerm.of("noproc")::equals);
		}
	}

	private static List<Term> reasonsUpToAProbe(RawLink link) throws IOException {
		link.write(Frames.monitor(SENDER, AtomTerm.of("nobody"), PROBE));
		List<Term> reasons = new ArrayList<>();
		for (ControlMessage exit = link.read(); !exit.reference(3).equals(PROBE); exit = link.read()) {
			reasons.add(exit.get(4));
		}
		return reasons;
	}

}
