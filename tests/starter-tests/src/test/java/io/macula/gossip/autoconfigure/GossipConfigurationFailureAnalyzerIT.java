package io.macula.gossip.autoconfigure;

import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests the failure report that is printed at start-up when a setting is invalid.
 */
@ExtendWith(OutputCaptureExtension.class)
class GossipConfigurationFailureAnalyzerIT {

	@ParameterizedTest
	@MethodSource("wrongValues")
	void failureReportShouldNameTheInvalidPropertyAndSuggestAFix(String property, String value, String problem,
			String remedy, CapturedOutput output) {
		run("--macula.gossip." + property + "=" + value);
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains(
					"Configuration property 'macula.gossip.%s' (set in \"macula.gossip.%s\" from property source \"commandLineArgs\") cannot be used: %s"
						.formatted(property, property, problem))
			.contains("Action:")
			.contains(remedy);
	}

	@Test
	void whenServiceBeanIsMissingBecauseGossipIsDisabledShouldSuggestAFix(CapturedOutput output) {
		SpringApplication application = new SpringApplication(NeedsTheService.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		assertThatException().isThrownBy(() -> application.run("--macula.gossip.enabled=false"));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("needs a GossipClusterService", "macula.gossip.enabled=false")
			.contains("macula.gossip.auto-startup=false");
	}

	@ParameterizedTest
	@CsvSource({ "event.ClusterEventPublisher,false,macula.gossip.enabled=false",
			"event.ReactiveClusterEventPublisher,false,macula.gossip.enabled=false",
			"beam.ErlangRpc,false,macula.gossip.enabled=false", "leader.Leadership,false,macula.gossip.enabled=false",
			"leader.Leadership,true,Set macula.gossip.leader.enabled=true",
			"cache.ClusterCaches,true,Set macula.gossip.cache.names=",
			"beam.PhoenixPubSub,true,Set macula.gossip.phoenix.pubsub=" })
	void whenRequiredBeanIsDisabledShouldNameThePropertyThatControlsIt(String type, boolean enabled, String advice,
			CapturedOutput output) throws ClassNotFoundException {
		ResolvableType wanted = ResolvableType.forClass(Class.forName("io.macula.gossip." + type));
		SpringApplication application = new SpringApplication(TestConfiguration.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		application.addInitializers((GenericApplicationContext context) -> context.registerBean("needs", Object.class,
				() -> context.getBeanProvider(wanted).getObject()));
		assertThatException().isThrownBy(() -> application.run("--macula.gossip.enabled=" + enabled));
		assertThat(output).contains("APPLICATION FAILED TO START", advice).doesNotContain("Consider defining");
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret", "accepted-secrets", "distribution.cookie", "distribution.accepted-cookies" })
	void whenSecretOrCookieVariableIsUnsetShouldNotSuggestADefaultValue(String property, CapturedOutput output) {
		run("--macula.gossip." + property + "=${UNSET_KEY}");
		assertThat(output).contains("Set UNSET_KEY in the environment", "training run").doesNotContain(":default");
	}

	@Test
	void springBootShouldReportTheMissingServiceBeanWhenAutoConfigurationIsAbsent(CapturedOutput output) {
		SpringApplication application = new SpringApplication(Needs.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		assertThatException().isThrownBy(() -> application.run());
		assertThat(output).contains("required a bean of type 'io.macula.gossip.GossipClusterService'")
			.doesNotContain("auto-startup");
	}

	@Test
	void whenSecretIsEmptyShouldReportIt(CapturedOutput output) {
		run("--macula.gossip.secret=");
		assertThat(output).contains("Configuration property 'macula.gossip.secret'")
			.contains("The secret is empty.")
			.contains("open cluster");
	}

	@Test
	void whenNodeNameIsInvalidInErlangShouldReportIt(CapturedOutput output) {
		run("--macula.gossip.node-name=\u0142@127.0.0.1");
		assertThat(output).contains("Configuration property 'macula.gossip.node-name'")
			.contains("@127.0.0.1' cannot be used for links", "ISO 8859-1")
			.contains("Use plain letters and digits, or set macula.gossip.connection-mode=heartbeat.");
	}

	@Test
	void cookieThatIsInvalidInErlangShouldBeReportedWithoutItsValue(CapturedOutput output) {
		run("--macula.gossip.distribution.cookie=hush\u0142");
		assertThat(output).contains("Configuration property 'macula.gossip.distribution.cookie'")
			.contains("ISO 8859-1", "It comes from macula.gossip.distribution.cookie")
			.contains("letters and digits")
			.doesNotContain("hush");
	}

	@Test
	void failureReportShouldIdentifyAMetadataValueThatIsTooLong(CapturedOutput output) {
		run("--macula.gossip.metadata.note=" + "x".repeat(1025));
		assertThat(output).contains("Configuration property 'macula.gossip.metadata'")
			.contains("'note'", "1024 characters");
	}

	@Test
	@EnabledOnOs(value = OS.LINUX,
			disabledReason = "other systems let a wildcard socket share a port with a specific one")
	void whenUdpPortIsInUseShouldReportIt(CapturedOutput output) throws Exception {
		try (DatagramSocket other = new DatagramSocket(null)) {
			other.setReuseAddress(false);
			other.bind(new InetSocketAddress(Loopback.freePort()));
			run("--macula.gossip.port=" + other.getLocalPort());
			assertThat(output).contains("UDP port %d cannot be bound".formatted(other.getLocalPort()))
				.contains("SO_REUSEADDR");
		}
	}

	@Test
	void whenMulticastGroupIsIpv6ButJvmIsIpv4OnlyShouldReportSocketFailure() throws Exception {
		ChildProcess.Result result = ChildProcess
			.run(ChildProcess.java("-Djava.net.preferIPv4Stack=true", TestConfiguration.class.getName(),
					"--macula.gossip.addr=ff15::6d61:6375", "--macula.gossip.interfaces=::1"));
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.output()).contains("APPLICATION FAILED TO START")
			.contains("The sockets for ff15:0:0:0:0:0:6d61:6375 port 45892 cannot be opened: ")
			.contains("Set macula.gossip.addr");
	}

	static Stream<Arguments> wrongValues() {
		return Stream.of(Arguments.of("addr", "10.0.0.1", "'10.0.0.1' is not a multicast address.", "224.0.0.0/4"),
				Arguments.of("port", "0", "0 is not a valid UDP port", "1 to 65535"),
				Arguments.of("port", "70000", "70000 is not a valid UDP port", "1 to 65535"),
				Arguments.of("interval", "0", "PT0S", "10ms to 1h"),
				Arguments.of("ttl", "256", "256", "Use 1 for this subnet"),
				Arguments.of("max-nodes", "0", "0 is not a valid number", "1 to 1000000"),
				Arguments.of("node-name", "orders", "'orders' is not a node name", "orders-1@192.168.1.17"),
				Arguments.of("interfaces", "192.168.0.0/33", "'192.168.0.0/33' is not a network interface.",
						"Use names, addresses or networks, such as eth0, 192.168.1.17, 192.168.0.0/16, fd00::/8."),
				Arguments.of("peers", "db.example:0", "'db.example:0'", "10.0.0.7:45892"),
				Arguments.of("accepted-secrets", "old", "Accepted secrets", "Set macula.gossip.secret as well."),
				Arguments.of("distribution.port", "70000", "70000 is not a valid TCP port", "1 to 65535, or 0"),
				Arguments.of("distribution.epmd-port", "0", "0 is not a valid TCP port", "4369"),
				Arguments.of("distribution.tick-time", "1ms", "PT0.001S is out of range.",
						"Use a duration from PT0.1S to PT24H."),
				Arguments.of("distribution.connect-timeout", "2h", "PT2H is out of range.",
						"Use a duration from PT0.001S to PT1H."),
				Arguments.of("distribution.ssl.bundle", "nope", "There is no SSL bundle named 'nope'.",
						"spring.ssl.bundle"),
				Arguments.of("failure-detection.down-after", "1s", "PT1S is not longer than the interval of PT1.5S.",
						"three intervals"));
	}

	private static void run(String argument) {
		SpringApplication application = new SpringApplication(TestConfiguration.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		List<String> arguments = new ArrayList<>(List.of(argument));
		if (!argument.contains("interfaces")) {
			arguments.add("--macula.gossip.interfaces=127.0.0.1");
		}
		assertThatException().isThrownBy(() -> application.run(arguments.toArray(String[]::new)));
	}

	@Configuration(proxyBeanMethods = false)
	static class Needs {

		@Bean
		String needs(GossipClusterService service) {
			return service.getCluster();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	static class NeedsTheService extends Needs {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	public static class TestConfiguration {

		/**
		 * Start the application. A test runs this method in a child process.
		 * @param arguments the command-line arguments
		 */
		public static void main(String[] arguments) {
			SpringApplication application = new SpringApplication(TestConfiguration.class);
			application.setWebApplicationType(WebApplicationType.NONE);
			application.run(arguments);
		}

	}

}
