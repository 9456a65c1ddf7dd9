package io.macula.gossip.leader.runner;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.testing.ThreadShortage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.mockito.MockedStatic;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;

class LeadershipEventsTests {

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	@Test
	void blockedListenerShouldBeReportedWithItsClassAndEvent() {
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
		multicaster.addApplicationListener(this::block);
		LeadershipEvents events = new LeadershipEvents(mock(Leadership.class), multicaster::multicastEvent, () -> {
		}, RetryingExecutor::new);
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

	@Test
	void whenAnEventWaitsForAThreadShouldNotReportThePreviousListener() {
		ThreadShortage shortage = new ThreadShortage();
		LeadershipEvents events;
		try (MockedStatic<IsolatedThreads> threads = mockStatic(IsolatedThreads.class)) {
			threads.when(IsolatedThreads::platform).thenReturn(shortage);
			// The thread stays busy after its listener has returned
			events = new LeadershipEvents(mock(Leadership.class), (event) -> shortage.begin(), this.released::join,
					RetryingExecutor::new);
		}
		try {
			events.publish(true).join();
			events.publish(false);
			assertThat(events.awaitedListener()).isEqualTo("the listeners of a leadership event");
		}
		finally {
			this.released.complete(null);
			events.close();
		}
	}

	@Test
	void eventBehindABlockedListenerShouldOutlastAShortageOfThreads() {
		ThreadShortage shortage = new ThreadShortage();
		LeadershipEvents events;
		try (MockedStatic<IsolatedThreads> threads = mockStatic(IsolatedThreads.class)) {
			threads.when(IsolatedThreads::platform).thenReturn(shortage);
			events = new LeadershipEvents(mock(Leadership.class), (event) -> {
				if (event instanceof LeadershipGrantedEvent) {
					block(event);
				}
			}, () -> {
			}, RetryingExecutor::new);
		}
		try {
			events.publish(true);
			CompletableFuture<?> revoked = events.publish(false);
			Awaitility.await().until(() -> this.released.getNumberOfDependents() > 0);
			shortage.begin();
			assertThat(events.leaveBehind()).contains("LeadershipGrantedEvent");
			shortage.awaitFailure("leader-events");
			shortage.end();
			assertThat(revoked).succeedsWithin(Duration.ofSeconds(30));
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
