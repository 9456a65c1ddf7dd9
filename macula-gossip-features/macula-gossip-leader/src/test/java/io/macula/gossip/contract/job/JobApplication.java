package io.macula.gossip.contract.job;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.leader.LeaderOnly;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/**
 * An application that declares a job in each supported way. Each job is due once per
 * test.
 */
@EnableAutoConfiguration
@EnableScheduling
@EnableAsync(proxyTargetClass = true)
@Import({ JobApplication.Runs.class, JobApplication.DailyJobs.class, JobApplication.CronJobs.class })
class JobApplication {

	@Bean
	SchedulingConfigurer configurer(DailyJobs jobs, Runs runs) {
		return (registrar) -> registrar.addFixedRateTask(() -> {
			if (runs.configuredIsDue.getAndSet(false)) {
				jobs.configured();
			}
		}, Duration.ofMillis(20));
	}

	/**
	 * Schedule the cron jobs of the given instances for the same due time.
	 * @return {@code true} if scheduling finished before the due time
	 */
	static boolean scheduleCronJobs(int seconds, ConfigurableApplicationContext... contexts) {
		ZonedDateTime due = ZonedDateTime.now().plusSeconds(seconds).withNano(0);
		for (ConfigurableApplicationContext context : contexts) {
			TestPropertyValues.of("cron=%d %d * * * *".formatted(due.getSecond(), due.getMinute())).applyTo(context);
			TimeZone original = TimeZone.getDefault();
			TimeZone.setDefault(context.getEnvironment().getProperty("zone-of-new-beans", TimeZone.class, original));
			try {
				context.getBean(CronJobs.class);
			}
			finally {
				TimeZone.setDefault(original);
			}
		}
		return ZonedDateTime.now().isBefore(due);
	}

	static class Runs {

		final List<String> all = new CopyOnWriteArrayList<>();

		final AtomicBoolean configuredIsDue = new AtomicBoolean();

		void add(String job) {
			this.all.add(job + " on " + Thread.currentThread().getName().replaceAll("-?\\d+", ""));
		}

	}

	static class DailyJobs implements ApplicationRunner {

		@Autowired
		private Runs runs;

		@LeaderOnly
		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void rate() {
			this.runs.add("rate");
		}

		@LeaderOnly
		@Scheduled(fixedDelayString = "P1D", scheduler = "${scheduler:}")
		void delay() {
			this.runs.add("delay");
		}

		@Async
		@LeaderOnly
		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		void async() {
			this.runs.add("async");
		}

		@LeaderOnly
		@Scheduled(fixedRateString = "P1D", scheduler = "${scheduler:}")
		Mono<Void> mono() {
			return Mono.fromRunnable(() -> this.runs.add("mono"));
		}

		@LeaderOnly
		void configured() {
			this.runs.add("configured");
		}

		@Override
		@LeaderOnly
		public void run(ApplicationArguments arguments) {
			this.runs.all.add("runner");
		}

	}

	@Lazy
	static class CronJobs {

		@Autowired
		private Runs runs;

		@LeaderOnly
		@Scheduled(cron = "${cron}", scheduler = "${scheduler:}")
		void cron() {
			this.runs.add("cron");
		}

		@Async
		@LeaderOnly
		@Scheduled(cron = "${cron}", scheduler = "${scheduler:}")
		void asyncCron() {
			this.runs.add("asyncCron");
		}

		@LeaderOnly
		@Scheduled(cron = "${cron}", scheduler = "${scheduler:}")
		Mono<Void> monoCron() {
			return Mono.fromRunnable(() -> this.runs.add("monoCron"));
		}

	}

}
