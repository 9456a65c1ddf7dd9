package io.macula.gossip.contract.job;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.ExitCodeExceptionMapper;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.SimpleCommandLinePropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a command-line application runs its {@link LeaderOnly} runner before it
 * exits, and reports its outcome.
 */
@Tag("slow")
class CommandLineContractIT {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void runnerShouldEndBeforeTheProcess(boolean exits) throws Exception {
		try (ApplicationProcess tool = start("-Dexits=" + exits)) {
			tool.awaitExit();
			assertThat(tool.printed("migrated")).as(tool::log).containsExactly("once");
			assertThat(Warnings.in(tool.log())).isEmpty();
		}
	}

	@ParameterizedTest
	@CsvSource({ "throws, true, 1", "throws, false, 1", "throws-code, false, 4", "throws-mapped, true, 5",
			"returns-code, true, 3", "returns-code, false, 0" })
	void exitCodeShouldBeThatOfAStandaloneInstance(String outcome, boolean exits, int code) throws Exception {
		for (boolean standalone : List.of(true, false)) {
			try (ApplicationProcess tool = start("-Doutcome=" + outcome, "-Dexits=" + exits,
					"-Dmacula.gossip.standalone=" + standalone)) {
				assertThat(tool.awaitExit()).as(tool::log).isEqualTo(code);
			}
		}
	}

	@Test
	void whenARunnerFailsAServerShouldKeepRunning() throws Exception {
		try (ApplicationProcess tool = start("-Doutcome=throws", "-Dspring.main.keep-alive=true")) {
			tool.awaitLine((line) -> line.contains("The @LeaderOnly method"));
			Awaitility.await().during(Duration.ofSeconds(1)).until(tool::isAlive);
		}
	}

	@Test
	void exitDuringStartUpShouldNotWaitForAnElectionThatCannotEnd() throws Exception {
		try (ApplicationProcess tool = start("-Dexits.early=true")) {
			tool.awaitExit();
			assertThat(tool.log()).contains("It has never been ready");
		}
	}

	@Test
	void contextThatNeverBecomesReadyShouldNotKeepTheProcessAlive() throws Exception {
		try (ApplicationProcess tool = start("-Dplain=true")) {
			assertThat(tool.awaitExit()).as(tool::log).isZero();
		}
	}

	private static ApplicationProcess start(String... options) {
		List<String> command = ChildProcess.java(options);
		command.addAll(List.of(Tool.class.getName(), "--spring.profiles.active=candidate",
				"--macula.gossip.interfaces=127.0.0.1", "--macula.gossip.ttl=0",
				"--macula.gossip.port=" + Loopback.freePort(),
				"--macula.gossip.distribution.epmd-port=" + Loopback.freePort()));
		return new ApplicationProcess(command);
	}

	@ImportAutoConfiguration({ GossipAutoConfiguration.class, GossipLeaderAutoConfiguration.class })
	public static class Tool implements CommandLineRunner, ExitCodeGenerator {

		private volatile int exitCode;

		public static void main(String[] args) {
			if (Boolean.getBoolean("plain")) {
				runWithoutSpringApplication(args);
				return;
			}
			ApplicationContext context = SpringApplication.run(Tool.class, args);
			if (Boolean.getBoolean("exits")) {
				System.exit(SpringApplication.exit(context));
			}
		}

		private static void runWithoutSpringApplication(String[] args) {
			AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
			context.getEnvironment().getPropertySources().addFirst(new SimpleCommandLinePropertySource(args));
			ConfigDataEnvironmentPostProcessor.applyTo(context.getEnvironment());
			context.register(Tool.class, Refreshed.class);
			context.refresh();
		}

		@EventListener
		void ready(ApplicationReadyEvent event) {
			if (Boolean.getBoolean("exits.early")) {
				System.exit(SpringApplication.exit(event.getApplicationContext()));
			}
		}

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
			System.out.println("> migrated once");
			this.exitCode = switch (System.getProperty("outcome", "")) {
				case "throws" -> throw new IllegalStateException("The migration failed");
				case "throws-code" -> throw new IllegalStateException(new Incomplete());
				case "throws-mapped" -> throw new ArithmeticException();
				case "returns-code" -> 3;
				default -> 0;
			};
		}

		@Override
		public int getExitCode() {
			return this.exitCode;
		}

		@Bean
		static ExitCodeExceptionMapper exitCodes() {
			return (failure) -> (failure instanceof ArithmeticException) ? 5 : 0;
		}

	}

	static class Incomplete extends RuntimeException implements ExitCodeGenerator {

		@Override
		public int getExitCode() {
			return 4;
		}

	}

	static class Refreshed {

		@LeaderOnly
		@EventListener(ContextRefreshedEvent.class)
		void migrate() {
		}

	}

}
