package io.macula.gossip.membership;

import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MemberEntry}.
 */
class MemberEntryTests {

	@Test
	void snapshotShouldNotShowANodeAsUpWhileItsUpEventIsPending() throws Exception {
		MemberEntry entry = new MemberEntry(NodeName.of("a@127.0.0.1"), InetAddress.getByName("127.0.0.1"),
				new Source(), 0);
		AtomicBoolean ended = new AtomicBoolean();
		Thread writer = new Thread(() -> {
			Transitions transitions = new Transitions((effect) -> {
			});
			for (long now = 0; now < 1_000_000; now++) {
				entry.upEventPending = true;
				transitions.up(entry, now);
				transitions.down(entry, NodeDownReason.LINK_CLOSED, "");
			}
			ended.set(true);
		});
		writer.start();
		long seenUp = 0;
		while (!ended.get()) {
			seenUp += (entry.snapshot().state() != NodeState.DISCOVERED) ? 1 : 0;
		}
		writer.join();
		assertThat(seenUp).isZero();
	}

}
