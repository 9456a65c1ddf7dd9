package io.macula.gossip.distribution.link;

import java.util.List;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RemoteMonitors}. A remote node can hold at most 10,000 monitors and
 * 10,000 process links.
 */
class RemoteMonitorsTests {

	private static final int LIMIT = 10_000;

	private static final AtomTerm REMOTE_NODE = new AtomTerm("there@h");

	private static final PidTerm LOCAL_PID = new PidTerm(new AtomTerm("here@h"), 7, 0, 1);

	private final RemoteMonitors monitors = new RemoteMonitors();

	@Test
	void shouldLimitMonitorsToTenThousand() {
		for (int i = 0; i < LIMIT; i++) {
			assertThat(monitor(i)).isTrue();
		}
		assertThat(monitor(LIMIT)).isFalse();
		this.monitors.demonitor(reference(0));
		assertThat(monitor(LIMIT)).isTrue();
		assertThat(this.monitors.end(LOCAL_PID.id(), AtomTerm.TRUE)).hasSize(LIMIT);
	}

	@Test
	void shouldLimitProcessLinksToTenThousand() {
		for (int i = 0; i < LIMIT; i++) {
			assertThat(this.monitors.link(LOCAL_PID, remotePid(i))).isTrue();
		}
		assertThat(this.monitors.link(LOCAL_PID, remotePid(LIMIT))).isFalse();
		assertThat(this.monitors.link(LOCAL_PID, remotePid(0)))
			.as("linking to an already linked process succeeds even when the limit is reached")
			.isTrue();
		this.monitors.unlink(LOCAL_PID, remotePid(0));
		assertThat(this.monitors.link(LOCAL_PID, remotePid(LIMIT))).isTrue();
		assertThat(this.monitors.end(LOCAL_PID.id(), AtomTerm.TRUE)).hasSize(LIMIT);
	}

	private boolean monitor(int number) {
		return this.monitors.monitor(reference(number), LOCAL_PID, remotePid(number), LOCAL_PID.id());
	}

	private static ReferenceTerm reference(int number) {
		return new ReferenceTerm(REMOTE_NODE, 1, List.of((long) number));
	}

	private static PidTerm remotePid(int number) {
		return new PidTerm(REMOTE_NODE, number, 0, 1);
	}

}
