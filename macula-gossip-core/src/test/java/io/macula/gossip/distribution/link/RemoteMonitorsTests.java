package io.macula.gossip.distribution.link;

import java.util.List;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Another node can set as many monitors and links as it likes, and has ten thousand of
 * each.
 */
class RemoteMonitorsTests {

	private static final int LIMIT = 10_000;

	private static final AtomTerm THERE = new AtomTerm("there@h");

	private static final PidTerm OURS = new PidTerm(new AtomTerm("here@h"), 7, 0, 1);

	private final RemoteMonitors watches = new RemoteMonitors();

	@Test
	void shouldLimitMonitorsToTenThousand() {
		for (int i = 0; i < LIMIT; i++) {
			assertThat(monitor(i)).isTrue();
		}
		assertThat(monitor(LIMIT)).isFalse();
		this.watches.demonitor(reference(0));
		assertThat(monitor(LIMIT)).isTrue();
		assertThat(this.watches.end(OURS.id(), AtomTerm.TRUE)).hasSize(LIMIT);
	}

	@Test
	void shouldLimitProcessLinksToTenThousand() {
		for (int i = 0; i < LIMIT; i++) {
			assertThat(this.watches.link(OURS, theirs(i))).isTrue();
		}
		assertThat(this.watches.link(OURS, theirs(LIMIT))).isFalse();
		assertThat(this.watches.link(OURS, theirs(0))).as("it is there already").isTrue();
		this.watches.unlink(OURS, theirs(0));
		assertThat(this.watches.link(OURS, theirs(LIMIT))).isTrue();
		assertThat(this.watches.end(OURS.id(), AtomTerm.TRUE)).hasSize(LIMIT);
	}

	private boolean monitor(int number) {
		return this.watches.monitor(reference(number), OURS, theirs(number), OURS.id());
	}

	private static ReferenceTerm reference(int number) {
		return new ReferenceTerm(THERE, 1, List.of((long) number));
	}

	private static PidTerm theirs(int number) {
		return new PidTerm(THERE, number, 0, 1);
	}

}
