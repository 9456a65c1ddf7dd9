package io.macula.gossip.compatibility;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.jayway.jsonpath.JsonPath;
import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A web application in a process of its own, on the loopback interface.
 */
final class Node implements AutoCloseable {

	private static final HttpClient HTTP = HttpClient.newHttpClient();

	private final int httpPort = Loopback.freePort();

	private final ChildProcess process;

	private boolean started;

	Node(ProcessBuilder builder, Cluster cluster) {
		builder.command()
			.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + this.httpPort,
					"--management.endpoints.web.exposure.include=*", "--management.endpoint.health.show-details=always",
					"--macula.gossip.interfaces=127.0.0.1", "--macula.gossip.ttl=0",
					"--macula.gossip.port=" + cluster.port(),
					"--macula.gossip.distribution.epmd-port=" + cluster.epmdPort()));
		if (cluster.secured()) {
			builder.environment().put("MACULA_GOSSIP_SECRET", "a long random text");
		}
		this.process = new ChildProcess(builder);
	}

	/**
	 * Start {@link QuoteApplication} on this module's class path, which has Spring Boot
	 * 3.5.
	 */
	static Node onSpringBoot3(Cluster cluster, String... arguments) {
		List<String> command = ChildProcess.java(QuoteApplication.class.getName());
		command.addAll(List.of(arguments));
		return new Node(new ProcessBuilder(command), cluster);
	}

	/**
	 * Start {@link QuoteApplication} with the libraries packaged in the given build's
	 * {@code sample-app} jar.
	 */
	static Node of(Build build, Cluster cluster, String... arguments) {
		return of(build, List.of(), List.of(), cluster, arguments);
	}

	/**
	 * Start {@link QuoteApplication} with additional jars and JVM options.
	 */
	static Node of(Build build, List<Path> jars, List<String> options, Cluster cluster, String... arguments) {
		String classPath = Stream.concat(Stream.of(build.jar("sample-app")), jars.stream())
			.map(Path::toString)
			.collect(Collectors.joining(File.pathSeparator));
		List<String> command = ApplicationProcess.javaWith(classPath,
				"-Dloader.path=" + Path.of("target", "classes").toAbsolutePath(),
				"-Dloader.main=" + QuoteApplication.class.getName(),
				"org.springframework.boot.loader.launch.PropertiesLauncher");
		// After the loader's properties, so that an option can replace one
		command.addAll(command.size() - 1, options);
		command.addAll(List.of(arguments));
		return new Node(new ProcessBuilder(command), cluster);
	}

	void awaitLinkWith(Node other) throws InterruptedException {
		awaitStart();
		other.awaitStart();
		Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
			assertThat(connected()).as(this.process::toString).containsExactly(other.name());
			assertThat(other.connected()).as(other.process::toString).containsExactly(name());
		});
	}

	void awaitStart() throws InterruptedException {
		if (!this.started) {
			this.process.awaitLine((line) -> line.matches(".*Started \\w+Application in .*"));
			this.started = true;
		}
	}

	String log() {
		return String.join("\n", this.process.lines());
	}

	String name() throws IOException, InterruptedException {
		return read("/actuator/gossip/default", "$.node");
	}

	List<String> connected() throws IOException, InterruptedException {
		return read("/actuator/gossip/default", "$.members[?(@.state == 'connected')].name");
	}

	String call(Node other) throws IOException, InterruptedException {
		return get("/call?node=" + other.name());
	}

	<T> T read(String path, String jsonPath) throws IOException, InterruptedException {
		return JsonPath.read(get(path), jsonPath);
	}

	String get(String path) throws IOException, InterruptedException {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.httpPort + path)).build();
		HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
		assertThat(response.statusCode()).as(() -> path + "\n" + this.process).isEqualTo(200);
		return response.body();
	}

	void signal(String name) {
		this.process.signal(name);
	}

	void terminate() throws InterruptedException {
		this.process.terminateKeepingOutput();
	}

	@Override
	public void close() {
		this.process.close();
	}

	/**
	 * The settings that the nodes of one cluster share.
	 */
	record Cluster(int port, int epmdPort, boolean secured) {

		Cluster(boolean secured) {
			this(Loopback.freePort(), Loopback.freePort(), secured);
		}

	}

}
