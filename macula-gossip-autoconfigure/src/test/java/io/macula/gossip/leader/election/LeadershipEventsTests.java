package io.macula.gossip.leader.election;

import java.util.concurrent.CompletableFuture;

import io.macula.gossip.leader.Leadership;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class LeadershipEventsTests {

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	@Test
	void blockedListenerShouldBeReportedWithItsClassAndEvent() {
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
		multicaster.addApplicationListener(this::block);
		LeadershipEvents events = new LeadershipEvents(mock(Leadership.class), multicaster::multicastEvent, () -> {
		});
		try {
			events.publish(false);
			Awaitility.await().until(() -> this.released.getNumberOfDependents() > 0);
			assertThat(events.leaveBehind()).contains("LeadershipRevokedEvent", "LeadershipEventsTests");
		}
		finally {
			this.released.complete(null);
			events.close();
		}
	}

	private void block(ApplicationEvent event) {
		this.released.join();
	}

}
