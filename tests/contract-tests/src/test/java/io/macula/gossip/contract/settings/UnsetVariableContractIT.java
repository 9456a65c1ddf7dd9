package io.macula.gossip.contract.settings;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.ulisesbocchio.jasyptspringboot.annotation.EnableEncryptableProperties;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.SettingNames;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.contract.settings.TestContexts.InMemory;
import io.macula.gossip.contract.settings.TestContexts.OnLoopback;
import io.macula.gossip.contract.settings.TestContexts.Plain;
import io.macula.gossip.test.EnableGossip;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests properties that refer to an unset variable, such as a production-only environment
 * variable, in an application's own tests. For most properties, the starter logs a
 * warning and uses the default. For secrets, cookies, cache names and metadata, it keeps
 * the placeholder as literal text. In a test that uses the real network, start-up fails
 * instead of falling back to a default.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnsetVariableContractIT {

	private static final String UNSET = "${PRODUCTION_VALUE}";

	private static final List<String> KEYS = List.of("macula.gossip.secret", "macula.gossip.accepted-secrets",
			"macula.gossip.distribution.cookie", "macula.gossip.distribution.accepted-cookies");

	private static final String CACHE_NAMES = "macula.gossip.cache.names";

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, InMemory.class, OnLoopback.class, InMemoryWithAutoStartup.class,
			ImportedLoopback.class, InMemoryWithJasypt.class })
	void propertyShouldKeepItsDefaultWhenItRefersToAnUnsetVariable(Class<?> test, CapturedOutput output)
			throws Exception {
		List<String> names = SettingNames.all()
			.stream()
			// Skip the properties that keep an unresolved placeholder as literal text.
			// Also skip auto-startup, because the starter overrides it in tests.
			.filter((name) -> !KEYS.contains(name) && !name.matches(".*(cache.names|metadata|auto-startup)"))
			.toList();
		TestContexts.load(test, names.stream().map((name) -> name + "=" + UNSET), (context) -> {
			assertThat(context.getBean(GossipProperties.class)).usingRecursiveComparison()
				.ignoringFields("secret", "autoStartup", "distribution.threads")
				.isEqualTo(new GossipProperties());
			assertThat(Cluster.service(context).isRunning()).as("the node runs only if the test class enables gossip")
				.isEqualTo(test != Plain.class);
		});
		assertThat(names).allSatisfy((name) -> assertThat(Warnings.in(output)).as("warnings about %s", name)
			.filteredOn((line) -> line.contains("'" + name + "'"))
			.singleElement()
			.asString()
			.contains("'PRODUCTION_VALUE'", "Outside tests this fails"));
	}

	@Test
	void listPropertyShouldDropOnlyTheEntryThatRefersToAnUnsetVariable() throws Exception {
		TestContexts.load(Plain.class, Stream.of("macula.gossip.peers[0]=" + UNSET, "macula.gossip.peers[1]=127.0.0.1"),
				(context) -> assertThat(context.getBean(GossipProperties.class).getPeers())
					.containsExactly("127.0.0.1"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, InMemory.class, OnLoopback.class })
	void unsetVariableShouldStayAsLiteralTextInFreeTextProperties(Class<?> test) throws Exception {
		TestContexts.load(test, Stream.concat(KEYS.stream(), Stream.of(CACHE_NAMES, "macula.gossip.metadata.zone"))
			.map((name) -> name + "=" + UNSET), (context) -> {
				assertThat(context.getBean(GossipProperties.class))
					.extracting("secret", "acceptedSecrets", "distribution.cookie", "distribution.acceptedCookies")
					.containsExactly(UNSET, List.of(UNSET), UNSET, List.of(UNSET));
				assertThat(context.getBeansOfType(ClusterCaches.class)).hasSize(1);
				assertThat(context.getBean(GossipProperties.class).getMetadata()).containsEntry("zone", UNSET);
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "peers", "port", "leader.enabled" })
	void unsetVariableShouldPreventStartUpWhenTheNodeUsesTheRealNetwork(String name) {
		assertThatException().isThrownBy(() -> TestContexts.load(OnTheRealNetwork.class,
				Stream.of("macula.gossip." + name + "=" + UNSET),
				(context) -> assertThat(context).as("the context must not start with an unresolved %s", name).isNull()))
			.withStackTraceContaining("PRODUCTION_VALUE");
	}

	/**
	 * The test defines a variable in a placeholder configurer bean, not in the
	 * environment. The {@code discovery.health-group} property must resolve that
	 * variable. Using such a variable in {@code leader.enabled} must make start-up fail.
	 */
	@ParameterizedTest
	@ValueSource(classes = { WithALateVariable.class, WithALateVariableAndJasypt.class })
	void variableFromAPlaceholderConfigurerShouldNotBeSilentlyIgnored(Class<?> test) throws Exception {
		TestContexts.load(test,
				Stream.of("macula.gossip.discovery.health-group=${GROUP}",
						"management.endpoint.health.group.serving.include=ping"),
				(context) -> assertThat(context.getBean("gossipHealthGroupMonitor")).isInstanceOf(Lifecycle.class));
		assertThatException()
			.isThrownBy(() -> TestContexts.load(test, Stream.of("macula.gossip.leader.enabled=${LEADER}"),
					(context) -> assertThat(context)
						.as("start-up fails if leader.enabled uses a variable from a placeholder configurer")
						.isNull()))
			.withStackTraceContaining("leader.enabled");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void advertisedLinkPortShouldBeIgnoredOnlyIfTheLinkPortRefersToAnUnsetVariable(boolean standalone)
			throws Exception {
		String mode = "macula.gossip.standalone=" + standalone;
		String advertised = "macula.gossip.distribution.advertised-port=31001";
		Consumer<ApplicationContext> check = (context) -> assertThat(Cluster.service(context).isRunning())
			.isEqualTo(standalone);
		TestContexts.load(Plain.class, Stream.of(mode, advertised, "macula.gossip.distribution.port=" + UNSET), check);
		assertThatException().isThrownBy(() -> TestContexts.load(Plain.class, Stream.of(mode, advertised), check))
			.withStackTraceContaining("Set macula.gossip.distribution.port");
	}

	@EnableGossip
	static class LoopbackSupport {

	}

	@Import(LoopbackSupport.class)
	static class ImportedLoopback extends Plain {

	}

	@EnableEncryptableProperties
	static class InMemoryWithJasypt extends InMemoryWithAutoStartup {

	}

	@EnableEncryptableProperties
	static class WithALateVariableAndJasypt extends WithALateVariable {

	}

	static class LateVariables {

		@Bean
		static PropertySourcesPlaceholderConfigurer placeholders() {
			PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
			Properties variables = new Properties();
			variables.putAll(Map.of("GROUP", "serving", "LEADER", "true"));
			configurer.setProperties(variables);
			return configurer;
		}

	}

	@Import(LateVariables.class)
	static class WithALateVariable extends Plain {

	}

	@TestPropertySource(properties = "macula.gossip.auto-startup=true")
	static class InMemoryWithAutoStartup extends InMemory {

	}

	@TestPropertySource(properties = { "macula.gossip.auto-startup=true", "macula.gossip.interfaces=127.0.0.1",
			"macula.gossip.ttl=0" })
	static class OnTheRealNetwork extends Plain {

	}

}
