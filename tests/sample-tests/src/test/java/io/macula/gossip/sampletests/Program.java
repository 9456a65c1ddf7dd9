package io.macula.gossip.sampletests;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application in a folder with Maven's layout, which is compiled and run with this
 * version of the starter. Its instances form a cluster on the loopback interface.
 */
final class Program {

	private static final String SECRET = "a long random text";

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final Path directory;

	private final String mainClass;

	Program(Path directory, String mainClass) {
		this.directory = directory;
		this.mainClass = mainClass;
	}

	void compile(String... directories) throws IOException {
		JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
		List<Path> sources = new ArrayList<>();
		for (String directory : directories) {
			try (Stream<Path> files = Files.walk(this.directory.resolve(directory))) {
				files.filter((file) -> file.toString().endsWith(".java")).forEach(sources::add);
			}
		}
		StringWriter output = new StringWriter();
		try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
			Iterable<? extends JavaFileObject> units = manager.getJavaFileObjectsFromPaths(sources);
			boolean compiled = compiler.getTask(output, manager, null, List.of("-proc:none", "-parameters", "-d",
					this.directory.resolve("classes").toString(), "-classpath", System.getProperty("java.class.path")),
					null, units)
				.call();
			assertThat(compiled).as(output.toString()).isTrue();
		}
	}

	ChildProcess start(String name, String... arguments) {
		List<String> command = new ArrayList<>(ChildProcess.java(this.mainClass, "--server.port=0",
				"--server.address=127.0.0.1", "--macula.gossip.interfaces=127.0.0.1", "--macula.gossip.ttl=0",
				"--macula.gossip.node-name=" + name + "@127.0.0.1", "--macula.gossip.port=" + this.port,
				"--macula.gossip.distribution.epmd-port=" + this.epmdPort));
		command.addAll(List.of(arguments));
		String classPath = Stream
			.concat(Stream.of(this.directory.resolve("classes"), this.directory.resolve("src/main/resources"))
				.map(Path::toString), libraries())
			.collect(Collectors.joining(File.pathSeparator));
		command.set(command.indexOf("-cp") + 1, classPath);
		ProcessBuilder builder = new ProcessBuilder(command);
		// Remove any inherited secret. Spring reads this variable in every profile, so it
		// would also apply to the node that must run without a secret.
		builder.environment().remove("MACULA_GOSSIP_SECRET");
		if (command.contains("--spring.profiles.active=secured")) {
			builder.environment().put("MACULA_GOSSIP_SECRET", SECRET);
		}
		return new ChildProcess(builder);
	}

	/**
	 * Return the entries of this JVM's class path, except those inside this module's
	 * directory.
	 */
	private static Stream<String> libraries() {
		Path sample = Path.of("").toAbsolutePath();
		return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> !Path.of(entry).startsWith(sample));
	}

	static String webPort(ChildProcess process) {
		Pattern started = Pattern.compile(".*Tomcat started on port (\\d+).*");
		return process.lines()
			.stream()
			.map(started::matcher)
			.filter(Matcher::matches)
			.findFirst()
			.map((line) -> line.group(1))
			.orElseThrow();
	}

	static String get(String port, String path) throws IOException, InterruptedException {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
		return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
	}

}
