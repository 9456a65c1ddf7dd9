package io.macula.gossip.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.NetworkNamespaces;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how the starter behaves while an application's own tests are running. Each nested
 * test class stands for a test that an application developer would write. Spring's test
 * framework loads the context of each such class.
 */
class StartupInTestsIT {

	@Test
	void serviceShouldNotStartInASpringBootTestByDefault() {
		assertThat(isRunningIn(PlainTest.class)).isFalse();
	}

	@Test
	void whenTestEnablesAutoStartupShouldStartService() {
		assertThat(isRunningIn(OptInTest.class)).isTrue();
	}

	@Test
	void identicallyConfiguredTestsShouldStillShareOneCachedContext() {
		TestContext first = new TestContextManager(PlainTest.class).getTestContext();
		TestContext second = new TestContextManager(SecondPlainTest.class).getTestContext();
		assertThat(first.getApplicationContext()).isSameAs(second.getApplicationContext());
		first.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
	}

	@Test
	@Requires(NetworkNamespaces.class)
	@Tag("slow")
	@Timeout(120)
	void shouldSendNoPacketsUnlessTestEnablesAutoStartup() {
		assertThat(packetsOf(OptInTest.class)).isPositive();
		assertThat(packetsOf(PlainTest.class)).isZero();
	}

	private static boolean isRunningIn(Class<?> testClass) {
		TestContext test = new TestContextManager(testClass).getTestContext();
		ApplicationContext context = test.getApplicationContext();
		try {
			assertThat(context.containsBean("gossipLoopScheduler")).isTrue();
			return context.getBean(GossipClusterService.class).isRunning();
		}
		finally {
			test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		}
	}

	private static long packetsOf(Class<?> testClass) {
		ChildProcess.Result result = ChildProcess
			.run(NetworkNamespaces.command(ChildProcess.java(PacketCount.class.getName(), testClass.getName())));
		assertThat(result.status()).as(result.output()).isZero();
		String count = result.output().lines().filter((line) -> line.startsWith("packets ")).findFirst().orElseThrow();
		return Long.parseLong(count.substring("packets ".length()));
	}

	/**
	 * Prints how many packets are sent while a test's context starts, and for one second
	 * afterwards.
	 */
	public static final class PacketCount {

		private PacketCount() {
		}

		/**
		 * Load the context of a test class, and print how many packets are sent during
		 * loading and for one second afterwards.
		 */
		public static void main(String[] arguments) throws Exception {
			long before = sent();
			new TestContextManager(Class.forName(arguments[0])).getTestContext().getApplicationContext();
			new CountDownLatch(1).await(1, TimeUnit.SECONDS);
			System.out.println("packets " + (sent() - before));
			System.exit(0);
		}

		/**
		 * Return the number of packets sent on the loopback interface, which is the only
		 * interface in the network namespace.
		 */
		private static long sent() throws IOException {
			String line = Files.readAllLines(Path.of("/proc/net/dev"))
				.stream()
				.filter((candidate) -> candidate.strip().startsWith("lo:"))
				.findFirst()
				.orElseThrow();
			return Long.parseLong(line.substring(line.indexOf(':') + 1).strip().split("\\s+")[9]);
		}

	}

	/**
	 * A test class that does not enable auto-startup in its test properties. The service
	 * must not start, although the application's properties file sets
	 * {@code auto-startup=true}.
	 */
	@SpringBootTest(classes = Application.class, webEnvironment = WebEnvironment.NONE,
			properties = "spring.config.location=classpath:quiet-tests/")
	static class PlainTest {

	}

	/**
	 * A second test class that should share the cached context of {@link PlainTest}.
	 */
	@SpringBootTest(classes = Application.class, webEnvironment = WebEnvironment.NONE,
			properties = "spring.config.location=classpath:quiet-tests/")
	static class SecondPlainTest {

	}

	/**
	 * A test class that starts the service by setting {@code auto-startup=true} in its
	 * test properties.
	 */
	@SpringBootTest(classes = Application.class, webEnvironment = WebEnvironment.NONE,
			properties = { "spring.config.location=classpath:quiet-tests/", "macula.gossip.auto-startup=true" })
	static class OptInTest {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
