package io.macula.gossip.contract;

import java.util.Map;

import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the endpoint answers over JMX, with the times that it has over HTTP. Without
 * {@code spring-web}, Spring Boot 3.5 configures no JSON mapper.
 */
class JmxContractIT {

	private final Cluster cluster = Cluster.inMemory();

	private final MBeanServer server = MBeanServerFactory.newMBeanServer();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void endpointShouldAnswerWithIsoTimes(boolean springWeb) throws JMException {
		this.cluster.start(Worker.class);
		ClassLoader loader = springWeb ? getClass().getClassLoader()
				: new FilteredClassLoader("org.springframework.web.", "org.springframework.http.");
		ApplicationContext worker = this.cluster
			.configure(new SpringApplicationBuilder(new DefaultResourceLoader(loader), Worker.class),
					(beans) -> beans.registerBean("mbeanServer", MBeanServer.class, () -> this.server))
			.run("--spring.jmx.enabled=true", "--management.endpoints.jmx.exposure.include=gossip");
		this.cluster.awaitLinks();
		GossipNode other = Cluster.service(worker).getNodes().iterator().next();

		assertThat(read("gossip")).containsKey("clusters");
		assertThat(read("node", GossipClusterService.DEFAULT_CLUSTER, other.name().value())).extractingByKey("member")
			.asInstanceOf(InstanceOfAssertFactories.MAP)
			.containsEntry("discoveredAt", other.discoveredAt().toString())
			.containsEntry("connectedAt", other.connectedAt().toString());
	}

	@SuppressWarnings("unchecked")
	private Map<String, Object> read(String operation, Object... arguments) throws JMException {
		return (Map<String, Object>) this.server
			.invoke(new ObjectName("org.springframework.boot:type=Endpoint,name=Gossip"), operation, arguments, null);
	}

	@EnableAutoConfiguration
	static class Worker {

	}

}
