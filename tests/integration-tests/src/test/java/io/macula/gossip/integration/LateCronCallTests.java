package io.macula.gossip.integration;

import java.time.LocalTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Cron calls that a follower's scheduler makes only after it has taken over.
 */
class LateCronCallTests {

	private static final List<String> runs = new CopyOnWriteArrayList<>();

	@Test
	void whenThePredecessorMadeTheRunShouldSkipTheTriggersCallButNotADirectOne() throws Exception {
		CompletableFuture<Void> release = new CompletableFuture<>();
		try (Cluster cluster = new Cluster()) {
			ConfigurableApplicationContext first = start(cluster);
			ConfigurableApplicationContext second = start(cluster);
			ThreadPoolTaskScheduler scheduler = second.getBean(ThreadPoolTaskScheduler.class);
			scheduler.submit(() -> release.get(1, TimeUnit.MINUTES));
			LocalTime due = LocalTime.now().plusSeconds(4);
			addJobs(first, due);
			Jobs jobs = addJobs(second, due);
			Awaitility.await().until(() -> runs.size() == 3);
			first.close();
			Awaitility.await().until(second.getBean(Leadership.class)::isLeader);
			jobs.plain();
			jobs.async();
			jobs.reactive().block();
			release.complete(null);
			FunctionCounter skipped = second.getBean(MeterRegistry.class)
				.get("macula.gossip.leader.skipped")
				.functionCounter();
			Awaitility.await().until(() -> runs.size() + skipped.count() == 9);
			assertThat(runs).containsExactlyInAnyOrder("plain", "plain", "async", "async", "reactive", "reactive");
		}
	}

	private static ConfigurableApplicationContext start(Cluster cluster) {
		ConfigurableApplicationContext context = cluster.start("orders", Application.class,
				"macula.gossip.leader.enabled=true");
		Awaitility.await().until(() -> context.getBean(Leadership.class).getLeader().isPresent());
		return context;
	}

	private static Jobs addJobs(ConfigurableApplicationContext context, LocalTime due) {
		TestPropertyValues.of("cron=%d %d * * * *".formatted(due.getSecond(), due.getMinute())).applyTo(context);
		return context.getBean(Jobs.class);
	}

	@EnableAutoConfiguration
	@EnableScheduling
	@EnableAsync
	static class Application {

		@Bean
		@Lazy
		Jobs jobs() {
			return new Jobs();
		}

	}

	static class Jobs {

		@LeaderOnly
		@Scheduled(cron = "${cron}")
		void plain() {
			runs.add("plain");
		}

		@Async
		@LeaderOnly
		@Scheduled(cron = "${cron}")
		void async() {
			runs.add("async");
		}

		@LeaderOnly
		@Scheduled(cron = "${cron}")
		Mono<Void> reactive() {
			return Mono.fromRunnable(() -> runs.add("reactive"));
		}

	}

}
