package io.macula.gossip.service.diagnostics;

import java.time.Duration;
import java.util.Map;
import java.util.function.BiConsumer;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link ConnectTimes} measures how long link attempts take, and keeps no
 * state for finished attempts.
 */
class ConnectTimesTests {

	private static final int MAX = 10_000;

	private static final NodeName NODE = NodeName.of("orders@10.0.0.2");

	private final ConnectTimes times = new ConnectTimes();

	@Test
	void statisticsShouldCountSuccessfulFailedAndRefusedLinkAttempts() {
		this.times.begin(NODE);
		this.times.linked(NODE);
		this.times.begin(NODE);
		this.times.failed(NODE);
		this.times.begin(NODE);
		this.times.refused(NODE, ConnectRefusal.LIMITED);
		assertThat(this.times.statistics()).satisfies((statistics) -> {
			assertThat(statistics.succeeded()).isOne();
			assertThat(statistics.time()).isPositive();
			assertThat(statistics.failed()).isOne();
			assertThat(statistics.refused()).isEqualTo(Map.of(ConnectRefusal.LIMITED, 1L));
		});
	}

	@Test
	void inboundLinkShouldNotCountAsALinkAttempt() {
		this.times.linked(NODE);
		this.times.failed(NODE);
		assertThat(this.times.statistics()).satisfies((statistics) -> {
			assertThat(statistics.succeeded()).isZero();
			assertThat(statistics.time()).isEqualTo(Duration.ZERO);
			assertThat(statistics.failed()).isZero();
		});
	}

	/**
	 * Failed attempts must be removed from the table of pending attempts. Otherwise, any
	 * host could fill the table by announcing unreachable nodes. No new attempt could
	 * then be measured.
	 */
	@ParameterizedTest
	@EnumSource
	void whenLinkAttemptFailsShouldKeepNoStateForTheNode(Outcome outcome) {
		for (int i = 0; i < MAX; i++) {
			NodeName forged = NodeName.of("forged-" + i + "@10.0.0.9");
			this.times.begin(forged);
			outcome.action.accept(this.times, forged);
		}
		this.times.begin(NODE);
		this.times.linked(NODE);
		this.times.linked(NodeName.of("forged-0@10.0.0.9"));
		assertThat(this.times.statistics().succeeded())
			.as("only the attempt to link with %s counts as successful", NODE)
			.isOne();
	}

	@Test
	void statisticsShouldTrackALimitedNumberOfConcurrentLinkAttempts() {
		for (int i = 0; i <= MAX; i++) {
			this.times.begin(NodeName.of("node-" + i + "@10.0.0.9"));
		}
		for (int i = 0; i <= MAX; i++) {
			this.times.linked(NodeName.of("node-" + i + "@10.0.0.9"));
		}
		assertThat(this.times.statistics().succeeded()).isEqualTo(MAX);
	}

	/**
	 * The ways in which an attempt can end without a link.
	 */
	enum Outcome {

		REFUSED((times, node) -> times.refused(node, ConnectRefusal.UNPROVEN)), FAILED(ConnectTimes::failed),
		FORGOTTEN((times, node) -> times.clear());

		private final BiConsumer<ConnectTimes, NodeName> action;

		Outcome(BiConsumer<ConnectTimes, NodeName> action) {
			this.action = action;
		}

	}

}
