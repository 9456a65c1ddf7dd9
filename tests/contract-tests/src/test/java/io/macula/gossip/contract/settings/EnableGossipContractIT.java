package io.macula.gossip.contract.settings;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.beam.PhoenixPubSub;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.settings.TestContexts.OnLoopback;
import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.TestCertificates;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.ByteArrayResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests each row of {@code settings.txt}, and each configuration in the manual's pages
 * about networks, with {@code @EnableGossip}. The context must load, and send nothing to
 * another host. It runs on a virtual host, whose firewall counts the packets that leave.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class EnableGossipContractIT {

	private static final Pattern YAML = Pattern.compile("```yaml\\n(macula:.*?)```", Pattern.DOTALL);

	private final Lan lan = new Lan(2);

	private ApplicationProcess tests;

	@AfterEach
	void close() {
		if (this.tests != null) {
			this.tests.close();
		}
		this.lan.close();
	}

	@TestFactory
	Stream<DynamicTest> contextShouldLoadAndSendNothingToAnotherHost(@TempDir Path directory) throws Exception {
		this.lan.run("exec", 1, "ip", "route", "replace", "default", "via", "10.77.0.2");
		this.lan.run("exec", 1, "nft",
				"add table inet test; add counter inet test sent; add chain inet test output { type filter hook output priority 0; }; add rule inet test output oifname eth0 meta l4proto { tcp, udp, igmp } counter name sent drop");
		start(directory);
		List<String> rows = new ArrayList<>();
		Row.all()
			.stream()
			.filter((row) -> !row.kind().equals("exempt"))
			.forEach((row) -> rows.add(String.join(" ", row.properties("9100", "9200", "9300"))));
		rows.addAll(yamlExamples("networks.md"));
		rows.addAll(yamlExamples("erlang.md"));
		return rows.stream().map((row) -> DynamicTest.dynamicTest(row, () -> {
			String outcome = this.tests.ask(row);
			assertThat(this.lan.run("exec", 1, "nft", "reset counter inet test sent"))
				.as("packets to other hosts with %s", row)
				.contains("packets 0 ");
			assertThat(outcome).as(row)
				.isEqualTo("peers=[] rpc=1 phoenix=" + (row.matches(".*(pubsub|standalone).*") ? 1 : 0));
		}));
	}

	private void start(Path directory) throws Exception {
		Path keyStore = TestCertificates.create(directory).store();
		Path names = Files.writeString(directory.resolve("hosts"),
				"127.0.0.1 localhost\n10.77.0.2 my-app.internal my-app box1 gossip\n");
		List<String> command = new ArrayList<>(this.lan.command(1));
		command.addAll(ChildProcess.java("-Djdk.net.hosts.file=" + names, "-DCOOKIE=chocolate",
				"-DMACULA_GOSSIP_SECRET=hush"));
		RowCluster.bundle(keyStore).forEach((property) -> command.add("-D" + property));
		command.add(Loader.class.getName());
		this.tests = new ApplicationProcess(command);
	}

	private static List<String> yamlExamples(String page) throws IOException {
		List<String> examples = YAML.matcher(Files.readString(Project.ROOT.resolve("docs").resolve(page)))
			.results()
			.map((example) -> {
				YamlPropertiesFactoryBean yaml = new YamlPropertiesFactoryBean();
				yaml.setResources(new ByteArrayResource(example.group(1).getBytes(StandardCharsets.UTF_8)));
				return yaml.getObject().entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
			})
			.toList();
		assertThat(examples).as("the YAML examples of %s", page).isNotEmpty();
		return examples;
	}

	/**
	 * Loads a test's context for each line of properties on standard input.
	 */
	public static final class Loader {

		private Loader() {
		}

		public static void main(String[] args) {
			System.out.println("> started loader");
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
				.forEach((line) -> System.out.println("> = " + load(line)));
		}

		private static String load(String properties) {
			AtomicReference<String> outcome = new AtomicReference<>();
			try {
				TestContexts.load(OnLoopback.class, Stream.of(properties.split(" ")),
						(context) -> outcome.set(observe(context)));
				return outcome.get();
			}
			catch (Exception ex) {
				return NestedExceptionUtils.getMostSpecificCause(ex).toString();
			}
		}

		private static String observe(ApplicationContext context) {
			GossipClusterService service = Cluster.service(context);
			// A node announces itself and dials as soon as it has started
			Awaitility.await().during(Duration.ofMillis(300)).until(service::isRunning);
			return "peers=%s rpc=%d phoenix=%d".formatted(service.getStatus().peers(),
					context.getBeansOfType(ErlangRpc.class).size(), context.getBeansOfType(PhoenixPubSub.class).size());
		}

	}

}
