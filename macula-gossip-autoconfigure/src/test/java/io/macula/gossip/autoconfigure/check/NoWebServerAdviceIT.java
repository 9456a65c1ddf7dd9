package io.macula.gossip.autoconfigure.check;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the warning that {@link NoWebServerAdvice} logs when no thread keeps an
 * application running. Each application runs in a child process, because threads of the
 * test JVM could suppress the warning.
 */
@Tag("slow")
class NoWebServerAdviceIT {

	private static final String ADVICE = "Set spring.main.keep-alive=true";

	@Test
	void whenApplicationExitsImmediatelyShouldLogKeepAliveAdvice() {
		ChildProcess.Result result = run();
		assertThat(result.output()).contains("Nothing keeps this application running", ADVICE);
		assertThat(result.status()).isZero();
	}

	@Test
	void whenApplicationStartsAfterMainHasReturnedShouldLogKeepAliveAdvice() {
		assertThat(run("--background").output()).contains("ready", ADVICE);
	}

	@Test
	void whenKeepAliveIsSetShouldNotSuggestIt() {
		assertThat(run("--spring.main.keep-alive=true", "--close").output()).contains("ready").doesNotContain(ADVICE);
	}

	@Test
	void whenApplicationHasANonDaemonThreadShouldNotSuggestKeepAlive() {
		assertThat(run("--thread").output()).contains("ready").doesNotContain(ADVICE);
	}

	@Test
	void whenClusterServiceIsNotStartedShouldNotSuggestKeepAlive() {
		assertThat(run("--macula.gossip.auto-startup=false").output()).contains("ready").doesNotContain(ADVICE);
	}

	private static ChildProcess.Result run(String... arguments) {
		List<String> all = new ArrayList<>(
				List.of(Application.class.getName(), "--macula.gossip.interfaces=127.0.0.1", "--macula.gossip.ttl=0",
						"--macula.gossip.connection-mode=heartbeat", "--macula.gossip.port=" + Loopback.freePort()));
		all.addAll(List.of(arguments));
		return ChildProcess.run(ChildProcess.java(all.toArray(String[]::new)));
	}

	/**
	 * An application without a web server.
	 */
	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	public static class Application {

		/**
		 * Start the application.
		 * @param arguments the command-line arguments; {@code --close} closes the context
		 * after start-up, {@code --thread} runs a non-daemon thread during start-up, and
		 * {@code --background} starts on another thread than the main one
		 */
		public static void main(String[] arguments) {
			if (List.of(arguments).contains("--background")) {
				new Thread(() -> start(arguments)).start();
			}
			else {
				start(arguments);
			}
		}

		private static void start(String[] arguments) {
			List<String> all = List.of(arguments);
			SpringApplication application = new SpringApplication(Application.class);
			application.setWebApplicationType(WebApplicationType.NONE);
			CountDownLatch done = new CountDownLatch(all.contains("--thread") ? 1 : 0);
			Thread worker = new Thread(() -> await(done));
			worker.setDaemon(!all.contains("--thread"));
			worker.start();
			ConfigurableApplicationContext context = application.run(arguments);
			System.out.println("ready");
			done.countDown();
			if (all.contains("--close")) {
				context.close();
			}
		}

		private static void await(CountDownLatch done) {
			try {
				done.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

	}

}
