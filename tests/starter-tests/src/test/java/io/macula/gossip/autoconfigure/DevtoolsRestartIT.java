package io.macula.gossip.autoconfigure;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.spi.ToolProvider;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an in-process restart by Spring Boot devtools. Other nodes must see the
 * application leave and rejoin once. No thread may leak. The restart reloads the
 * application's classes, but not the starter's jar. The test loads devtools from
 * {@code target/devtools}, where the build copies it.
 */
@Requires(Unix.class)
@Tag("slow")
class DevtoolsRestartIT {

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final List<String> seen = new CopyOnWriteArrayList<>();

	@TempDir
	private Path directory;

	@Test
	void applicationShouldRejoinWithoutLeakingThreadsAfterADevtoolsRestart() throws Exception {
		ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
		scheduler.initialize();
		GossipClusterService other = other(scheduler);
		other.start();
		try (ChildProcess application = new ChildProcess(command())) {
			String before = application.awaitLine((line) -> line.startsWith("run by "));
			assertThat(before).startsWith("run by RestartClassLoader [gossip-");
			application.writeLine("");
			String after = application.awaitLine((line) -> line.startsWith("run by "));
			assertThat(after).isEqualTo(before);
			Awaitility.await().until(() -> this.seen.size() == 3);
			assertThat(other.getDiscovered()).hasSize(1);
			application.terminate();
			Awaitility.await().until(() -> this.seen.size() == 4);
			assertThat(this.seen).containsExactly("up", "down LINK_CLOSED", "up", "down LINK_CLOSED");
		}
		finally {
			other.stop();
			scheduler.shutdown();
		}
	}

	private GossipClusterService other(ThreadPoolTaskScheduler scheduler) {
		return new GossipClusterBuilder(scheduler).nodeName("other@127.0.0.1")
			.interfaces(Loopback.INTERFACES)
			.ttl(0)
			.port(this.port)
			.links((links) -> links.setEpmdPort(this.epmdPort))
			.listener(GossipListener.of(this::recordEvent))
			.build();
	}

	private void recordEvent(GossipEvent event) {
		if (event instanceof NodeUpEvent) {
			this.seen.add("up");
		}
		else if (event instanceof NodeDownEvent down) {
			this.seen.add("down " + down.getReason());
		}
	}

	private List<String> command() {
		List<String> command = new ArrayList<>(ChildProcess.java(Application.class.getName(),
				"--spring.application.name=orders", "--spring.main.web-application-type=none",
				"--macula.gossip.interfaces=127.0.0.1", "--macula.gossip.ttl=0", "--macula.gossip.port=" + this.port,
				"--macula.gossip.distribution.epmd-port=" + this.epmdPort));
		int classPath = command.indexOf("-cp") + 1;
		List<String> entries = new ArrayList<>(List.of(command.get(classPath).split(File.pathSeparator)));
		entries.replaceAll((entry) -> (new File(entry).isDirectory() && Path.of(entry).endsWith("target/classes"))
				? packaged(entry) : entry);
		entries.add(Path.of("target", "devtools") + File.separator + "*");
		command.set(classPath, String.join(File.pathSeparator, entries));
		return command;
	}

	/**
	 * Devtools reloads directories, and users have the starter's modules as jars.
	 */
	private String packaged(String classes) {
		String module = Path.of(classes).getParent().getParent().getFileName().toString();
		String jar = this.directory.resolve(module + ".jar").toString();
		int status = ToolProvider.findFirst("jar")
			.orElseThrow()
			.run(System.out, System.err, "--create", "--file", jar, "-C", classes, ".");
		assertThat(status).as("the result of packaging %s", classes).isZero();
		return jar;
	}

	/**
	 * The application that devtools restarts.
	 */
	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	public static class Application {

		private static final CountDownLatch up = new CountDownLatch(1);

		@EventListener
		void up(NodeUpEvent event) {
			up.countDown();
		}

		/**
		 * Start the application, and print its class loader and long-lived threads.
		 * Restart the application when a line arrives on standard input.
		 * @param arguments the command-line arguments
		 * @throws Exception if devtools is not on the class path
		 */
		public static void main(String[] arguments) throws Exception {
			SpringApplication.run(Application.class, arguments);
			up.await();
			ClassLoader loader = Application.class.getClassLoader();
			System.out.println("run by " + loader.getClass().getSimpleName() + " " + threads());
			System.in.read();
			Class<?> restarter = loader.loadClass("org.springframework.boot.devtools.restart.Restarter");
			Object instance = restarter.getMethod("getInstance").invoke(null);
			restarter.getMethod("restart").invoke(instance);
		}

		/**
		 * Return the names of the threads that a node keeps alive while it is linked to
		 * another node.
		 */
		private static List<String> threads() {
			return Thread.getAllStackTraces()
				.keySet()
				.stream()
				.map(Thread::getName)
				.filter((name) -> name.matches("gossip-(accept|link|links|timer|epmd|default-(network|receive)).*"))
				.sorted()
				.toList();
		}

	}

}
