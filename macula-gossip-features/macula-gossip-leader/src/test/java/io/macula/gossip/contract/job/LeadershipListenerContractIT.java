package io.macula.gossip.contract.job;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.testing.Candidates;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests listeners of the leadership events that fail. Each listener is called, and each
 * failure is logged once. For other events, a failure skips the remaining listeners, as
 * in plain Spring.
 */
@ExtendWith(OutputCaptureExtension.class)
class LeadershipListenerContractIT {

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(classes = { Throwing.class, Rejected.class, AsynchronousMulticaster.class })
	void whenListenersFailShouldConsumeOnlyOnTheLeader(Class<?> failing, CapturedOutput output) {
		ApplicationContext first = this.cluster.startCandidate(Orders.class, (beans) -> beans.registerBean(failing));
		// Wait, because the next start-up turns logging off for a moment
		assertCalls(first, "start");
		ApplicationContext second = this.cluster.startCandidate(Orders.class, (beans) -> beans.registerBean(failing));
		Candidates.awaitQueued(second.getBean(Leadership.class));
		first.getBean(Leadership.class).yield();
		assertCalls(first, "start", "stop");
		assertCalls(second, "start");
		assertFailuresLogged(output, 4, 2);
	}

	@ParameterizedTest
	@ValueSource(classes = { Throwing.class, Rejected.class })
	void whenListenersOfAStandaloneInstanceFailShouldCallTheOthers(Class<?> failing, CapturedOutput output) {
		try (ConfigurableApplicationContext context = Alone.STANDALONE.start(Orders.class,
				(beans) -> beans.registerBean(failing))) {
			assertCalls(context, "start");
			List<ApplicationEvent> inChild = new CopyOnWriteArrayList<>();
			try (GenericApplicationContext child = new GenericApplicationContext(context)) {
				child.refresh();
				child.addApplicationListener(inChild::add);
				context.getBean(Leadership.class).yield();
				assertCalls(context, "start", "stop", "start");
			}
			assertThat(inChild).hasAtLeastOneElementOfType(LeadershipRevokedEvent.class);
			assertFailuresLogged(output, 4, 2);
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { Throwing.class, Rejected.class })
	void whenListenersFailInAShutdownShouldCallTheOthers(Class<?> failing, CapturedOutput output) {
		ConfigurableApplicationContext context = this.cluster.startCandidate(Orders.class,
				(beans) -> beans.registerBean(failing));
		assertCalls(context, "start");
		Orders orders = context.getBean(Orders.class);
		context.close();
		assertThat(orders.calls).containsExactly("start", "stop");
		// An executor rejects tasks in every normal shutdown
		assertFailuresLogged(output, 2, (failing != Rejected.class) ? 2 : 0);
	}

	@Test
	void whenATestGrantsTheLeadShouldCallEachListenerAndThrowTheFirstFailure(CapturedOutput output) {
		ApplicationContext context = startControlled();
		assertThatIllegalStateException().isThrownBy(context.getBean(GossipTestNetwork.class)::grantLeadership);
		assertCalls(context, "start");
		assertFailuresLogged(output, 1, 0);
	}

	@Test
	void whenAListenerOfAnotherEventFailsShouldSkipTheRemainingOnes(CapturedOutput output) {
		ApplicationContext context = startControlled();
		context.getBean(GossipTestNetwork.class).join("other@127.0.0.1");
		assertThatIllegalStateException()
			.isThrownBy(() -> context.getBean(ClusterEventPublisher.class).publish(new Placed(1)));
		assertThat(output).contains("A listener failed on NodeUpEvent");
		assertCalls(context);
	}

	@Test
	void whenAnOwnMulticasterSkipsListenersShouldNameTheFix(CapturedOutput output) {
		this.cluster.startCandidate(Orders.class, (beans) -> {
			beans.registerBean(Throwing.class);
			beans.registerBean("applicationEventMulticaster", OwnMulticaster.class);
		});
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.untilAsserted(() -> assertThat(output).contains("A listener of LeadershipGrantedEvent failed")
				.containsPattern("WARN.*OwnMulticaster.*may have skipped.*Catch exceptions"));
	}

	private ApplicationContext startControlled() {
		return this.cluster.start(Orders.class, (beans) -> {
			this.cluster.control(beans);
			beans.registerBean(Throwing.class);
			beans.registerBean(OtherEvents.class);
		}, "macula.gossip.leader.enabled=true");
	}

	private static void assertCalls(ApplicationContext context, String... calls) {
		// Below the timeout of a handover
		Awaitility.await()
			.atMost(Duration.ofSeconds(15))
			.untilAsserted(() -> assertThat(context.getBean(Orders.class).calls).containsExactly(calls));
	}

	private static void assertFailuresLogged(CapturedOutput output, int granted, int revoked) {
		assertThat(Warnings.in(output)).hasSize(granted + revoked)
			.allMatch((line) -> line.matches(".*A listener of Leadership(Granted|Revoked)Event failed"))
			.filteredOn((line) -> line.contains("Granted"))
			.hasSize(granted);
	}

	@ClusterEvent("placed")
	record Placed(int id) {
	}

	@EnableAutoConfiguration
	static class Orders {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		@EventListener(LeadershipGrantedEvent.class)
		void start() {
			this.calls.add("start");
		}

		@EventListener(LeadershipRevokedEvent.class)
		void stop() {
			this.calls.add("stop");
		}

	}

	static class Throwing {

		@Order(1)
		@EventListener({ LeadershipGrantedEvent.class, LeadershipRevokedEvent.class })
		void exception() {
			throw new IllegalStateException("The listener failed");
		}

		@Order(2)
		@EventListener({ LeadershipGrantedEvent.class, LeadershipRevokedEvent.class })
		void error() {
			throw new NoClassDefFoundError("The listener failed");
		}

	}

	@Async("full")
	@EnableAsync
	static class Rejected extends Throwing {

		@Bean
		static Executor full() {
			return (task) -> {
				throw new RejectedExecutionException("The queue is full");
			};
		}

		@Override
		void exception() {
		}

		@Override
		void error() {
		}

	}

	static class AsynchronousMulticaster extends Throwing {

		@Bean
		static SimpleApplicationEventMulticaster applicationEventMulticaster() {
			SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
			multicaster.setTaskExecutor(new SimpleAsyncTaskExecutor());
			return multicaster;
		}

	}

	static class OwnMulticaster extends AbstractApplicationEventMulticaster {

		@Override
		public void multicastEvent(ApplicationEvent event) {
			multicastEvent(event, null);
		}

		@Override
		public void multicastEvent(ApplicationEvent event, ResolvableType type) {
			SimpleApplicationEventMulticaster delegate = new SimpleApplicationEventMulticaster();
			getApplicationListeners(event, ResolvableType.forInstance(event)).forEach(delegate::addApplicationListener);
			delegate.multicastEvent(event, type);
		}

	}

	static class OtherEvents {

		@Autowired
		private Orders orders;

		@Order(1)
		@EventListener({ NodeUpEvent.class, Placed.class })
		void first() {
			throw new IllegalStateException("The listener failed");
		}

		@EventListener({ NodeUpEvent.class, Placed.class })
		void second() {
			this.orders.calls.add("second");
		}

	}

}
