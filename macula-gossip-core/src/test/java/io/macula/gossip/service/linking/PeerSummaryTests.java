package io.macula.gossip.service.linking;

import java.util.List;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PeerSummary}.
 */
class PeerSummaryTests {

	@Test
	void peerListWithAnAppendedSummaryShouldSurviveARoundTrip() {
		PeerList list = new PeerList(null, 31000, List.of());
		PeerSummary summary = new PeerSummary(Long.MIN_VALUE, 7);
		assertThat(PeerSummary.read(summary.appendTo(list))).isEqualTo(summary);
		assertThat(PeerList.read(summary.appendTo(list), 10)).isEqualTo(list);
		assertThat(PeerSummary.read(list.toTerm())).isNull();
	}

	@Test
	void differentSetsOfSimilarNodeNamesShouldHaveDifferentDigests() {
		assertThat(digest(1, 2)).isEqualTo(digest(2, 1));
		assertThat(IntStream.range(0, 200)
			.boxed()
			.flatMap((first) -> IntStream.range(0, first).mapToObj((second) -> digest(first, second)))
			.distinct()
			.count()).isEqualTo(200 * 199 / 2);
	}

	private static long digest(int... hosts) {
		return PeerSummary.digest(IntStream.of(hosts).mapToObj((host) -> NodeName.of("orders@10.0.0." + host)));
	}

}
