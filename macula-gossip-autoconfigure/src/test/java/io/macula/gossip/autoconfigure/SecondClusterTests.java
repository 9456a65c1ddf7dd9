package io.macula.gossip.autoconfigure;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Tests the second-cluster example in {@code docs/membership.md}, with default settings.
 */
class SecondClusterTests {

	private static final int AUDIT_PORT = Loopback.freePort();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
		.withUserConfiguration(AuditConfiguration.class)
		.withPropertyValues("macula.gossip.interfaces=127.0.0.1", "macula.gossip.port=" + Loopback.freePort(),
				"macula.gossip.distribution.epmd-port=" + Loopback.freePort(), "macula.gossip.ttl=0");

	@Test
	void applicationsThatShareTwoClustersShouldConnectInBoth() {
		this.contextRunner.run((first) -> this.contextRunner.run((second) -> {
			for (String cluster : new String[] { "gossipClusterService", "audit" }) {
				Awaitility.await("both applications are connected to each other through the service bean " + cluster)
					.until(() -> isConnected(first, second, cluster) && isConnected(second, first, cluster));
			}
		}));
	}

	private static boolean isConnected(ApplicationContext one, ApplicationContext other, String cluster) {
		return one.getBean(cluster, GossipClusterService.class)
			.getConnected()
			.contains(other.getBean(cluster, GossipClusterService.class).getNodeName());
	}

	@Configuration(proxyBeanMethods = false)
	static class AuditConfiguration {

		@Bean(defaultCandidate = false)
		GossipClusterService audit(GossipClusterBuilder builder) {
			return builder.cluster("audit").port(AUDIT_PORT).build();
		}

	}

}
