package io.macula.gossip.contract.job;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a standalone instance runs leader-only methods as plain Spring would. This
 * must also hold while beans are being created or destroyed.
 */
@ExtendWith(OutputCaptureExtension.class)
class StandaloneJobContractIT {

	@ParameterizedTest
	@EnumSource(Alone.class)
	void commandLineApplicationShouldRunEachLeaderOnlyCallOnTheCallingThread(Alone mode, CapturedOutput output) {
		List<String> calls;
		try (ConfigurableApplicationContext context = mode.start(Application.class, Scheduler.ONE_THREAD)) {
			calls = context.getBean(Tasks.class).calls();
			context.getBean(Tasks.class).call("direct");
		}
		assertThat(calls).isEqualTo(Stream.of("creation", "runner", "ready", "direct", "destruction")
			.map((call) -> call + " on " + Thread.currentThread().getName())
			.toList());
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "macula.gossip.leader.minimum-nodes=3", "macula.gossip.connection-mode=heartbeat",
			"macula.gossip.auto-startup=false", "spring.main.lazy-initialization=true" })
	void standaloneInstanceShouldBecomeLeaderAgainAfterYielding(String property) {
		List<String> events;
		try (ConfigurableApplicationContext context = Alone.STANDALONE.start(Application.class, Scheduler.ONE_THREAD,
				property)) {
			events = context.getBean(Application.class).events;
			Leadership leadership = context.getBean(Leadership.class);
			assertThat(leadership.getLeader()).contains(Cluster.service(context).getNodeName());
			Awaitility.await().until(() -> events.size() == 1);
			leadership.yield();
			Awaitility.await().until(() -> events.size() == 3);
		}
		assertThat(events).containsExactly("granted true", "revoked false", "granted true", "revoked false");
	}

	@Test
	void leaderOnlyMethodShouldRunEvenIfItIsFirstCalledFromADestroyMethod() {
		List<String> calls;
		try (ConfigurableApplicationContext context = Alone.STANDALONE.start(LateCaller.class, Scheduler.ONE_THREAD)) {
			calls = context.getBean(LateCaller.class).calls;
		}
		assertThat(calls).containsExactly("flushed");
	}

	@Test
	void whenTheInstanceIsNotACandidateShouldRunNoJob() {
		try (ConfigurableApplicationContext context = Alone.STANDALONE.start(Application.class, Scheduler.ONE_THREAD,
				"macula.gossip.leader.candidate=false")) {
			assertThat(context.getBean(Tasks.class).calls()).isEmpty();
			assertThat(context.getBean(Application.class).events).isEmpty();
			assertThat(context.getBean(Leadership.class).getLeader()).isEmpty();
		}
	}

	@EnableAutoConfiguration
	@Import(Tasks.class)
	static class Application implements InitializingBean, DisposableBean {

		private final List<String> events = new CopyOnWriteArrayList<>();

		@Autowired
		private Tasks tasks;

		@Override
		public void afterPropertiesSet() {
			this.tasks.call("creation");
		}

		@EventListener
		void granted(LeadershipGrantedEvent event) {
			this.events.add("granted " + event.getSource().isLeader());
		}

		@EventListener
		void revoked(LeadershipRevokedEvent event) {
			this.events.add("revoked " + event.getSource().isLeader());
		}

		@Override
		public void destroy() {
			this.tasks.call("destruction");
		}

	}

	@EnableAutoConfiguration
	@Import(Buffer.class)
	static class LateCaller implements DisposableBean {

		private final List<String> calls = new ArrayList<>();

		@Autowired
		private Buffer buffer;

		@Override
		public void destroy() {
			this.buffer.flush(this.calls);
		}

	}

	static class Buffer {

		@LeaderOnly
		void flush(List<String> calls) {
			calls.add("flushed");
		}

	}

	static class Tasks implements CommandLineRunner {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		List<String> calls() {
			return this.calls;
		}

		@LeaderOnly
		void call(String name) {
			this.calls.add(name + " on " + Thread.currentThread().getName());
		}

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			call("runner");
		}

		@LeaderOnly
		@EventListener(ApplicationReadyEvent.class)
		void ready() {
			call("ready");
		}

	}

}
