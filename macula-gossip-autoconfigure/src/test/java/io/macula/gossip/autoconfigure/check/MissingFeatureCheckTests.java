package io.macula.gossip.autoconfigure.check;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MissingFeatureCheck}. This module's class path has no feature.
 */
class MissingFeatureCheckTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
		.withPropertyValues("macula.gossip.standalone=true");

	@ParameterizedTest
	@CsvSource({ "cache.names=prices, cache", "cache.names[0]=*, cache", "leader.enabled=yes, leader",
			"discovery.enabled=true, discovery", "discovery.health-group=readiness, discovery",
			"phoenix.pubsub=Shop.PubSub, beam", "hazelcast.enabled=true, hazelcast" })
	void settingOfAMissingFeatureShouldNameItsModule(String setting, String module) {
		this.runner.withPropertyValues("macula.gossip." + setting)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("io.macula:macula-gossip-" + module));
	}

	@ParameterizedTest
	@ValueSource(strings = { "ttl=0", "leader.enabled=false", "cache.names=", "phoenix.pubsub=false" })
	void featureThatIsOffShouldNeedNoModule(String setting) {
		this.runner.withPropertyValues("macula.gossip." + setting)
			.run((context) -> assertThat(context).hasSingleBean(GossipClusterService.class));
	}

	@Test
	void annotationOfAMissingFeatureShouldNameItsModule(@TempDir Path directory) throws Exception {
		Path annotation = Files.writeString(directory.resolve("LeaderOnly.java"),
				"package io.macula.gossip.leader; public @interface LeaderOnly {}");
		Path jobs = Files.writeString(directory.resolve("Jobs.java"),
				"public class Jobs { @io.macula.gossip.leader.LeaderOnly public void run() {} }");
		ToolProvider.findFirst("javac")
			.orElseThrow()
			.run(System.out, System.err, "-proc:none", annotation.toString(), jobs.toString());
		try (URLClassLoader loader = new URLClassLoader(new URL[] { directory.toUri().toURL() })) {
			this.runner.withBean(loader.loadClass("Jobs"))
				.run((context) -> assertThat(context).getFailure()
					.hasMessageContainingAll("Jobs uses @LeaderOnly", "io.macula:macula-gossip-leader"));
		}
	}

}
