package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipJacksonAutoConfiguration;
import io.macula.gossip.autoconfigure.event.GossipEventAutoConfiguration;
import io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.dispatch.EventDispatcher;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.TaskUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Caller}, which looks for certain classes on the call stack. The tests
 * use real call stacks, so they fail if one of those classes is no longer there.
 */
class CallerTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipJacksonAutoConfiguration.class,
				GossipEventAutoConfiguration.class, GossipLeaderAutoConfiguration.class))
		.withPropertyValues("macula.gossip.standalone=true")
		.withBean(Leadership.class, () -> mock(Leadership.class))
		.withUserConfiguration(Application.class);

	private static Caller.Kind caller() {
		ProxyMethodInvocation call = mock(ProxyMethodInvocation.class);
		given(call.getArguments()).willReturn(new Object[0]);
		return Caller.of(call).kind();
	}

	@Test
	void callStackShouldRevealWhatTriggeredAJob() {
		assertThat(caller()).isEqualTo(Caller.Kind.APPLICATION);
		this.contextRunner.run((context) -> {
			Application application = context.getBean(Application.class);
			Leadership leadership = context.getBean(Leadership.class);
			application.run();
			given(leadership.isLeader()).willReturn(true);
			context.publishEvent(new LeadershipGrantedEvent(leadership));
			context.getBean(ClusterEventPublisher.class).publish(new Note("hello"));
			Awaitility.await().until(() -> application.callers().size() == 4);
			assertThat(application.callers()).isEqualTo(Map.of("scheduled", Caller.Kind.SCHEDULER, "reactive",
					Caller.Kind.SCHEDULER, "runner", Caller.Kind.POSTPONED, "event", Caller.Kind.CLUSTER));
		});
	}

	static Stream<Named<UnaryOperator<Runnable>>> schedulerWrappers() {
		Method run = ClassUtils.getMethod(Runnable.class, "run");
		return Stream.of(Named.of("scheduled method", (job) -> new ScheduledMethodRunnable(job, run)),
				Named.of("task", (job) -> new Task(job).getRunnable()),
				Named.of("error handler", (job) -> TaskUtils.decorateTaskWithErrorHandler(job, null, false)));
	}

	@ParameterizedTest
	@MethodSource("schedulerWrappers")
	void eachWrapperOfSpringsSchedulerShouldBeRecognizedByItself(UnaryOperator<Runnable> wrapper) {
		List<Caller.Kind> callers = new ArrayList<>();
		wrapper.apply(() -> callers.add(caller())).run();
		assertThat(callers).containsExactly(Caller.Kind.SCHEDULER);
	}

	@Test
	void callThatGetsThePublisherOfAScheduledMethodShouldBeClassifiedAsTheSchedulers() {
		new ApplicationContextRunner().withUserConfiguration(Assembling.class)
			.run((context) -> assertThat(context.getBean(Assembling.class).caller).isEqualTo(Caller.Kind.SCHEDULER));
	}

	@Test
	void callBySpringApplicationShouldBeClassifiedAsStartUp() {
		List<Caller.Kind> callers = new ArrayList<>();
		new SpringApplicationBuilder(Object.class).web(WebApplicationType.NONE)
			.registerShutdownHook(false)
			.initializers((context) -> callers.add(caller()))
			.run()
			.close();
		assertThat(callers).containsExactly(Caller.Kind.START_UP);
	}

	@Test
	void membershipListenerShouldBeClassifiedAsAClusterCaller() {
		List<Caller.Kind> callers = new ArrayList<>();
		Log logger = LogFactory.getLog(getClass());
		new EventDispatcher(Runnable::run, 1, List.of(() -> List.of((event) -> callers.add(caller()))), List.of(),
				logger, new RateLimitedLog(logger, System::nanoTime), () -> {
				})
			.dispatch(new NodeUpEvent(mock(GossipClusterService.class),
					GossipNode.builder(NodeName.of("a@127.0.0.1")).build()));
		assertThat(callers).containsExactly(Caller.Kind.CLUSTER);
	}

	@ClusterEvent("caller-note")
	record Note(String text) {

	}

	@EnableScheduling
	static class Assembling {

		private Caller.Kind caller;

		@Scheduled(cron = "@yearly")
		Mono<Void> reactive() {
			this.caller = caller();
			return Mono.empty();
		}

	}

	@EnableScheduling
	static class Application implements CommandLineRunner {

		private final Map<String, Caller.Kind> callers = new ConcurrentHashMap<>();

		Map<String, Caller.Kind> callers() {
			return this.callers;
		}

		@Scheduled(initialDelay = 0)
		void scheduled() {
			this.callers.put("scheduled", caller());
		}

		@Scheduled(initialDelay = 0)
		Mono<Void> reactive() {
			return Mono.fromRunnable(() -> this.callers.put("reactive", caller()));
		}

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			this.callers.put("runner", caller());
		}

		@EventListener(Note.class)
		void event() {
			this.callers.put("event", caller());
		}

	}

}
