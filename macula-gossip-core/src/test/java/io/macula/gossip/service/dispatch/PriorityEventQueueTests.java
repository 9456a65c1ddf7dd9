package io.macula.gossip.service.dispatch;

import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.GossipEvent;
import io.macula.gossip.fixture.TestEvents;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PriorityEventQueue}.
 */
class PriorityEventQueueTests {

	private final PriorityEventQueue queue = new PriorityEventQueue(100, 10);

	@Test
	void whenBacklogIsLargeShouldDropTheEventsOfShortLivedNodes() {
		up("known@h");
		assertThat(next()).isEqualTo("UP known@h");
		for (int i = 0; i < 10; i++) {
			up("waiting" + i + "@h");
		}
		for (int i = 0; i < 1000; i++) {
			this.queue.offer(TestEvents.discovered("forged" + i + "@h"));
			up("forged" + i + "@h");
			this.queue.offer(TestEvents.metadata("forged" + i + "@h"));
			down("forged" + i + "@h");
		}
		assertThat(this.queue.size()).isEqualTo(10);
		down("known@h");
		down("waiting3@h");
		assertThat(rest()).as("a down event is delivered only for a node whose up event was delivered")
			.hasSize(10)
			.endsWith("UP waiting9@h", "DOWN known@h")
			.doesNotContain("UP waiting3@h");
	}

	@Test
	void whenBacklogIsSmallShouldDeliverEveryUpAndDownEvent() {
		up("a@h");
		down("a@h");
		up("a@h");
		assertThat(rest()).containsExactly("UP a@h", "DOWN a@h", "UP a@h");
	}

	private void up(String node) {
		this.queue.offer(TestEvents.up(node));
	}

	private void down(String node) {
		this.queue.offer(TestEvents.down(node));
	}

	private String next() {
		GossipEvent event = this.queue.poll();
		return (event != null) ? event.getKind() + " " + event.getNode().name() : "nothing";
	}

	private List<String> rest() {
		List<String> all = new ArrayList<>();
		for (String next = next(); !next.equals("nothing"); next = next()) {
			all.add(next);
		}
		return all;
	}

}
