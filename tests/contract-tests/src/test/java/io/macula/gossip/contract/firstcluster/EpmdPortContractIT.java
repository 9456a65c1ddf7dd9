package io.macula.gossip.contract.firstcluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a node whose EPMD port is taken by another program. A node that does not need
 * EPMD must stay healthy, even if it has no links. A node needs EPMD if, for example,
 * {@code macula.gossip.erlang-nodes} is set. The log and the Actuator endpoint must
 * explain the port conflict and how to fix it.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class EpmdPortContractIT {

	private static final String UNREGISTERED = "BEAM nodes cannot connect";

	private final Cluster cluster = Cluster.onLoopback();

	private final List<AutoCloseable> sockets = new CopyOnWriteArrayList<>();

	@AfterEach
	void close() throws Exception {
		this.cluster.close();
		closeSockets();
	}

	@ParameterizedTest
	@CsvSource({ "CLOSES, secret=hush", "IS_SILENT, secret=hush", "SPEAKS_HTTP, secret=hush",
			"CLOSES, distribution.connect-to=proven-each-time" })
	void nodeThatDoesNotNeedEpmdShouldStayHealthyWhenTheEpmdPortIsTaken(Program program, String setting,
			CapturedOutput output) throws IOException {
		takePort(program);
		ConfigurableApplicationContext first = start(setting);
		assertThat(awaitLine(output, UNREGISTERED)).contains("INFO", "container", "distribution.epmd-port")
			.doesNotContain("EPMD is running");
		assertThat(Cluster.health(first)).startsWith("UP");
		assertThat(endpoint(first).problems()).isEmpty();
		assertThat(endpoint(first).warnings()).singleElement()
			.asString()
			.contains(UNREGISTERED, "container", "distribution.epmd-port");
		assertThat(Cluster.service(first).explain(NodeName.of("erlang@127.0.0.1")))
			.anyMatch((sentence) -> sentence.contains(UNREGISTERED));
		assertThat(output).containsOnlyOnce(UNREGISTERED);
		assertThat(Cluster.service(start(setting)).getConnected()).hasSize(1);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "distribution.cookie=chocolate", "distribution.accepted-cookies=chocolate",
			"erlang-nodes=app@127.0.0.1", "phoenix.pubsub=MyApp.PubSub", "protocol=libcluster",
			"distribution.hidden=false", "distribution.connect-to=announced" })
	void loneNodeThatNeedsEpmdShouldBeUnhealthyWhenTheEpmdPortIsTaken(String setting, CapturedOutput output)
			throws IOException {
		takePort(Program.CLOSES);
		ConfigurableApplicationContext context = start(setting);
		assertThat(awaitLine(output, UNREGISTERED)).contains("WARN", "container");
		assertThat(Cluster.health(context)).startsWith("DOWN");
	}

	@Test
	void nodeShouldStartServingEpmdWhenTheEpmdPortBecomesFree(CapturedOutput output) throws Exception {
		takePort(Program.CLOSES);
		ConfigurableApplicationContext context = start("secret=hush");
		awaitLine(output, UNREGISTERED);
		closeSockets();
		Awaitility.await().untilAsserted(() -> assertThat(endpoint(context).warnings()).isEmpty());
		assertThat(registeredNames()).contains(registration(context));
	}

	@Test
	void nodesWithoutErlangShouldHandOverEpmdWithoutLoggingIt(CapturedOutput output) {
		ConfigurableApplicationContext first = start("secret=hush");
		String second = registration(start("secret=hush"));
		first.close();
		Awaitility.await().ignoreExceptions().untilAsserted(() -> assertThat(registeredNames()).contains(second));
		assertThat(output).doesNotContain("EPMD");
	}

	private static String registration(ConfigurableApplicationContext context) {
		return "name " + Cluster.service(context).getNodeName().value().split("@")[0] + " at port";
	}

	private String registeredNames() throws IOException {
		try (Socket epmd = new Socket("127.0.0.1", this.cluster.epmdPort())) {
			epmd.getOutputStream().write(new byte[] { 0, 1, 'n' });
			return new String(epmd.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
		}
	}

	private ConfigurableApplicationContext start(String setting) {
		return this.cluster.start(Application.class, "macula.gossip." + setting,
				"management.endpoints.web.exposure.include=gossip");
	}

	private void takePort(Program program) throws IOException {
		ServerSocket server = new ServerSocket(this.cluster.epmdPort(), 50, InetAddress.getByName("127.0.0.1"));
		this.sockets.add(server);
		new Thread(() -> {
			while (!server.isClosed()) {
				serve(server, program);
			}
		}).start();
	}

	private void serve(ServerSocket server, Program program) {
		try {
			Socket socket = server.accept();
			this.sockets.add(socket);
			if (program == Program.SPEAKS_HTTP) {
				socket.getOutputStream().write("HTTP/1.1 400\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
			}
			if (program == Program.CLOSES) {
				socket.close();
			}
		}
		catch (IOException ex) {
			// The test or the node has closed its socket
		}
	}

	private void closeSockets() throws Exception {
		for (AutoCloseable socket : this.sockets) {
			socket.close();
		}
	}

	private static GossipEndpoint.ClusterDescriptor endpoint(ConfigurableApplicationContext context) {
		return context.getBean(GossipEndpoint.class).cluster("default");
	}

	private static String awaitLine(CapturedOutput output, String text) {
		return Awaitility.await("a log line containing '" + text + "'")
			.until(() -> lines(output, text).findFirst(), (line) -> line.isPresent())
			.orElseThrow();
	}

	private static Stream<String> lines(CapturedOutput output, String text) {
		return output.getAll().lines().filter((line) -> line.contains(text));
	}

	/**
	 * How the program that occupies the EPMD port treats a connection. {@code CLOSES}
	 * closes the connection without a reply, as an EPMD in a container does when a node
	 * outside that container tries to register.
	 */
	enum Program {

		CLOSES, IS_SILENT, SPEAKS_HTTP

	}

	@EnableAutoConfiguration
	static class Application {

	}

}
