package io.macula.gossip.contract.job;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a running job finishes when its instance stops, whichever scheduler or
 * executor runs it. The job can use the other beans until it has finished.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class JobCompletionContractIT {

	private static final List<String> AWAIT_SCHEDULER = awaitTermination("scheduling");

	private static final List<String> AWAIT_BOTH = Stream
		.concat(AWAIT_SCHEDULER.stream(), awaitTermination("execution").stream())
		.toList();

	private static final List<String> ALL_STEPS = List.of("executor", "lifecycle bean running", "bean open", "finished",
			"closed");

	private final Cluster cluster = Cluster.onLoopback();

	private final Steps steps = new Steps();

	@AfterEach
	void close() {
		this.steps.mayContinue.complete(true);
		this.cluster.close();
	}

	private static List<String> awaitTermination(String kind) {
		return List.of("spring.task.%s.shutdown.await-termination=true".formatted(kind),
				"spring.task.%s.shutdown.await-termination-period=30s".formatted(kind));
	}

	static Stream<Arguments> jobs() {
		return Stream.of(Arguments.of(CronJob.class, Scheduler.ONE_THREAD, List.of()),
				Arguments.of(CronJob.class, Scheduler.ONE_THREAD, AWAIT_SCHEDULER),
				Arguments.of(CronJob.class, Scheduler.POOL, AWAIT_BOTH),
				Arguments.of(CronJob.class, Scheduler.VIRTUAL_THREADS, List.of()),
				Arguments.of(AsyncJob.class, Scheduler.ONE_THREAD, AWAIT_BOTH),
				Arguments.of(MonoJob.class, Scheduler.ONE_THREAD, List.of()),
				Arguments.of(MonoJob.class, Scheduler.ONE_THREAD, AWAIT_SCHEDULER),
				Arguments.of(CronJobAndStartUpTask.class, Scheduler.VIRTUAL_THREADS, List.of()),
				Arguments.of(OnAnExecutorService.class, Scheduler.ONE_THREAD, List.of()),
				Arguments.of(OnAConfiguredScheduler.class, Scheduler.ONE_THREAD, List.of()),
				Arguments.of(JobThatCancelsAnother.class, Scheduler.ONE_THREAD, List.of()),
				Arguments.of(Listener.class, Scheduler.ONE_THREAD, List.of()));
	}

	@ParameterizedTest
	@MethodSource("jobs")
	void runningJobShouldFinishBeforeTheBeansThatItUsesStop(Class<?> application, Scheduler scheduler,
			List<String> properties, CapturedOutput output) {
		stopDuringTheJob(start(application, scheduler, properties));
		assertThat(this.steps.done).isEqualTo(ALL_STEPS);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { CronJob.class, MonoJob.class })
	void inStandaloneModeARunningJobShouldFinishBeforeTheBeansThatItUsesStop(Class<?> application) {
		stopDuringTheJob(Alone.STANDALONE.start(application, beans(Scheduler.VIRTUAL_THREADS)::accept,
				Scheduler.VIRTUAL_THREADS.property));
		assertThat(this.steps.done).isEqualTo(ALL_STEPS);
	}

	@ParameterizedTest
	@ValueSource(classes = { CronJob.class, JobOnEveryInstance.class })
	void longJobShouldStillBeAbleToUseTheExecutorWhenAwaitTerminationIsEnabled(Class<?> application) {
		stopDuringTheJob(start(application, Scheduler.ONE_THREAD,
				Stream.concat(AWAIT_BOTH.stream(), Stream.of("spring.lifecycle.timeout-per-shutdown-phase=100ms"))
					.toList()));
		assertThat(this.steps.done).containsExactly("executor", "lifecycle bean stopped", "bean open", "finished",
				"closed");
	}

	@ParameterizedTest
	@ValueSource(classes = { CronJob.class, MonoJob.class })
	void warningShouldNameAJobThatOutlastsTheShutdownTimeout(Class<?> application, CapturedOutput output) {
		ConfigurableApplicationContext context = start(application, Scheduler.VIRTUAL_THREADS,
				List.of("spring.lifecycle.timeout-per-shutdown-phase=500ms"));
		Awaitility.await().untilTrue(this.steps.begun);
		context.close();
		assertThat(Warnings.in(output)).singleElement().asString().contains(".run()", "timeout-per-shutdown-phase");
	}

	@ParameterizedTest
	@ValueSource(classes = { CronJob.class, MonoJob.class, OnAnExecutorService.class })
	void shutdownShouldNotWaitForTheJobThatClosesTheContext(Class<?> application, CapturedOutput output) {
		ConfigurableApplicationContext context = start(application, Scheduler.VIRTUAL_THREADS, List.of());
		CompletableFuture<Boolean> closed = new CompletableFuture<>();
		this.steps.instead = () -> {
			context.close();
			closed.complete(true);
		};
		this.steps.mayContinue.complete(true);
		// If close() wrongly waited for the job that called it, it would block for 20 s.
		// The 15 s limit detects that.
		assertThat(closed).succeedsWithin(Duration.ofSeconds(15));
		assertThat(Warnings.in(output)).isEmpty();
	}

	private ConfigurableApplicationContext start(Class<?> application, Scheduler scheduler, List<String> properties) {
		return this.cluster.startCandidate(application, beans(scheduler),
				StringUtils.addStringToArray(properties.toArray(String[]::new), scheduler.property));
	}

	private Consumer<GenericApplicationContext> beans(Scheduler scheduler) {
		return (beans) -> {
			scheduler.register(beans);
			beans.registerBean(Steps.class, () -> this.steps);
		};
	}

	/**
	 * Close the context while the job is blocked, and unblock the job 3 s later. A
	 * shutdown that does not wait for the job would have ended by then.
	 */
	private void stopDuringTheJob(ConfigurableApplicationContext context) {
		Awaitility.await().untilTrue(this.steps.begun);
		CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS).execute(() -> this.steps.mayContinue.complete(true));
		context.close();
		this.steps.done.add("closed");
	}

	/**
	 * Lets a test block and release a running job, and records the steps that the job has
	 * completed.
	 */
	static class Steps {

		final AtomicBoolean begun = new AtomicBoolean();

		final CompletableFuture<Boolean> mayContinue = new CompletableFuture<>();

		final List<String> done = new CopyOnWriteArrayList<>();

		volatile Runnable instead;

	}

	/**
	 * A bean that the job uses. Like a connection factory, it stops in lifecycle phase 0
	 * and has a destroy method.
	 */
	static class Connections implements SmartLifecycle, DisposableBean {

		private volatile boolean running;

		private volatile boolean destroyed;

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		@Override
		public int getPhase() {
			return 0;
		}

		@Override
		public void destroy() {
			this.destroyed = true;
		}

	}

	static class Mailer {

		@Async
		CompletableFuture<String> send() {
			return CompletableFuture.completedFuture("executor");
		}

	}

	static class Work {

		@Autowired
		private Steps steps;

		@Autowired
		private Mailer mailer;

		@Autowired
		private Connections connections;

		void perform() {
			if (!this.steps.begun.compareAndSet(false, true)) {
				return;
			}
			try {
				this.steps.mayContinue.get();
				if (this.steps.instead != null) {
					this.steps.instead.run();
					return;
				}
				this.steps.done.add(this.mailer.send().get());
				this.steps.done.add(this.connections.running ? "lifecycle bean running" : "lifecycle bean stopped");
				this.steps.done.add(this.connections.destroyed ? "bean destroyed" : "bean open");
				this.steps.done.add("finished");
			}
			catch (InterruptedException | ExecutionException | RuntimeException ex) {
				this.steps.done.add(ex.toString());
			}
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	@EnableAsync(proxyTargetClass = true)
	@Import({ Connections.class, Mailer.class, Work.class })
	static class Application {

		@Autowired
		Work work;

	}

	static class CronJob extends Application {

		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		void run() {
			this.work.perform();
		}

	}

	static class JobOnEveryInstance extends Application {

		@Scheduled(cron = "* * * * * *")
		void run() {
			this.work.perform();
		}

	}

	static class AsyncJob extends Application {

		@Async
		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		void run() {
			this.work.perform();
		}

	}

	static class MonoJob extends Application {

		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		Mono<Void> run() {
			return Mono.<Void>fromRunnable(this.work::perform).subscribeOn(Schedulers.boundedElastic());
		}

	}

	static class CronJobAndStartUpTask extends Application {

		private final AtomicBoolean started = new AtomicBoolean();

		@LeaderOnly
		@EventListener(ApplicationReadyEvent.class)
		@Scheduled(cron = "* * * * * *")
		void run() {
			if (this.started.getAndSet(true)) {
				this.work.perform();
			}
		}

	}

	@Import(Archive.class)
	static class JobThatCancelsAnother extends Application {

		@Autowired
		private Archive archive;

		@Scheduled(cron = "* * * * * *")
		void run() {
			this.archive.stream(this.work).blockFirst();
		}

	}

	static class Archive {

		@LeaderOnly
		Flux<Boolean> stream(Work work) {
			return Mono.fromRunnable(work::perform).thenReturn(true).concatWith(Flux.never());
		}

		@LeaderOnly
		void run(Work work) {
			work.perform();
		}

	}

	@Import(Archive.class)
	static class OnAnExecutorService extends Application {

		@Bean(destroyMethod = "shutdownNow")
		ScheduledExecutorService timer(Archive archive) {
			ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
			timer.scheduleWithFixedDelay(() -> archive.run(this.work), 1000, 100, TimeUnit.MILLISECONDS);
			return timer;
		}

	}

	static class OnAConfiguredScheduler extends CronJob implements SchedulingConfigurer, DisposableBean {

		private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(2);

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			registrar.setScheduler(this.scheduler);
		}

		@Override
		public void destroy() {
			this.scheduler.shutdownNow();
		}

	}

	static class Listener extends Application {

		@Autowired
		private ApplicationEventPublisher publisher;

		@EventListener(LeadershipGrantedEvent.class)
		void publish() {
			new Thread(() -> this.publisher.publishEvent(Duration.ZERO)).start();
		}

		@LeaderOnly
		@EventListener(Duration.class)
		void run() {
			this.work.perform();
		}

	}

}
