package io.macula.gossip.compatibility;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the packaged jars work outside an executable Spring Boot jar. The tests use
 * the core jar alone, put the jars on the module path, and merge the jars into one
 * directory.
 */
class PackagingIT {

	private static final String APPLICATION = """
			package app;
			@org.springframework.boot.autoconfigure.EnableAutoConfiguration
			public class Main {
				public static void main(String[] args) {
					var context = org.springframework.boot.SpringApplication.run(Main.class, args);
					context.getBean(io.macula.gossip.event.ClusterEventPublisher.class);
					System.out.println("running " + context.getBean(io.macula.gossip.GossipClusterService.class).isRunning());
				}
			}
			""";

	private static final String FRAMEWORK = "spring-(aop|beans|context|core|expression|jcl)|micrometer-(commons|observation)";

	private static final String BOOT = FRAMEWORK + "|spring-boot(-autoconfigure)?";

	private static final String LIBRARY = "macula-gossip-(core|autoconfigure|events|cache|leader|discovery|beam|hazelcast)";

	private final Node.Cluster cluster = new Node.Cluster(false);

	@TempDir
	private Path directory;

	@Test
	void programWithOnlyTheCoreJarShouldJoinACluster() throws Exception {
		String classPath = jars(FRAMEWORK + "|macula-gossip-core");
		compile("""
				package app;
				public class Main {
					public static void main(String[] args) throws Exception {
						new io.macula.gossip.service.GossipClusterBuilder(new org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler())
							.nodeName("plain@127.0.0.1").interfaces(java.util.List.of("127.0.0.1")).ttl(0)
							.port(%d).links((links) -> links.setEpmdPort(%d)).build().start();
						System.in.read();
					}
				}
				"""
			.formatted(this.cluster.port(), this.cluster.epmdPort()), "-cp", classPath);
		try (Node other = Node.of(Build.CURRENT, this.cluster);
				ChildProcess program = new ChildProcess(
						ApplicationProcess.javaWith(withProgram(classPath), "app.Main"))) {
			other.awaitStart();
			Awaitility.await()
				.untilAsserted(
						() -> assertThat(other.connected()).as(program::toString).containsExactly("plain@127.0.0.1"));
		}
	}

	@Test
	void applicationShouldStartOnTheModulePath() throws Exception {
		Path descriptor = Files.writeString(this.directory.resolve("module-info.java"),
				"open module app { requires io.macula.gossip.core; requires io.macula.gossip.autoconfigure; }");
		String modulePath = jars(BOOT + "|" + LIBRARY);
		compile(APPLICATION, "-p", modulePath, descriptor.toString());
		assertStarts("none", "-p", withProgram(modulePath), "--add-modules", "ALL-DEFAULT,ALL-MODULE-PATH", "-m",
				"app/app.Main");
	}

	@Test
	void applicationShouldStartFromASingleMergedJar() throws Exception {
		for (Path file : files(LIBRARY).toList()) {
			try (JarFile jar = new JarFile(file.toFile())) {
				for (JarEntry entry : jar.stream()
					.filter((each) -> !each.getName().matches(".*/|.*MANIFEST.MF|module-info.class"))
					.toList()) {
					Path target = this.directory.resolve(entry.getName());
					Files.createDirectories(target.getParent());
					// As with any Spring Boot application, the lists of
					// auto-configurations are appended
					Files.write(target, jar.getInputStream(entry).readAllBytes(), StandardOpenOption.CREATE,
							StandardOpenOption.APPEND);
				}
			}
		}
		compile(APPLICATION, "-cp", withProgram(jars(BOOT)));
		assertStarts(withProgram(jars(BOOT)), "app.Main");
	}

	private void compile(String source, String... options) throws IOException {
		Path file = Files.writeString(this.directory.resolve("Main.java"), source);
		assertThat(ToolProvider.findFirst("javac")
			.orElseThrow()
			.run(System.out, System.err,
					Stream.concat(Stream.of(options), Stream.of("-d", this.directory.toString(), file.toString()))
						.toArray(String[]::new)))
			.isZero();
	}

	private void assertStarts(String classPath, String... arguments) {
		List<String> command = ApplicationProcess.javaWith(classPath, arguments);
		command.addAll(List.of("--macula.gossip.interfaces=127.0.0.1", "--macula.gossip.ttl=0",
				"--macula.gossip.port=" + this.cluster.port(),
				"--macula.gossip.distribution.epmd-port=" + this.cluster.epmdPort()));
		assertThat(ChildProcess.run(command).output()).contains("running true");
	}

	private String withProgram(String path) {
		return this.directory + File.pathSeparator + path;
	}

	private static String jars(String artifacts) {
		return files(artifacts).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
	}

	private static Stream<Path> files(String artifacts) {
		return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.map(Path::of)
			.filter((jar) -> jar.getFileName().toString().matches("(" + artifacts + ")-\\d.*"));
	}

}
