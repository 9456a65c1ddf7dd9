package io.macula.gossip.leader.election;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.leader.report.JobInventory;
import io.macula.gossip.leader.report.JobProgress;
import io.macula.gossip.leader.report.JobReport;
import io.macula.gossip.leader.report.Standing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ClaimTests {

	private final Claim claim = new Claim(3, 1, false, true, new Vote(NodeName.of("a@host"), true, 2, true, "test", 1),
			new JobReport(Set.of("a"), Set.of("b"), new JobInventory(Set.of("a", "b"), Set.of("c")), true,
					Map.of("a 0 * * * * *", 7L), new JobProgress(1, 2, 3, Map.of("a", 7L), Map.of("b", 2L),
							new Standing(true, Set.of("a")), Set.of("b"))),
			true);

	private final List<Term> elements = new ArrayList<>(((TupleTerm) this.claim.toTerm()).elements());

	@Test
	void furtherElementsShouldBeIgnored() {
		this.elements.add(AtomTerm.of("later"));
		assertThat(Claim.read(new TupleTerm(this.elements))).isEqualTo(this.claim);
	}

	@ParameterizedTest
	@ValueSource(ints = { 5, 6 })
	void claimWithAnUnreadableVoteOrReportShouldBeRefused(int index) {
		this.elements.set(index, AtomTerm.UNDEFINED);
		assertThat(Claim.read(new TupleTerm(this.elements))).isNull();
	}

}
