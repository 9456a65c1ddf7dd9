package io.macula.gossip.contract.discovery;

import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.GossipNode;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.cloud.GossipServiceInstance;
import io.macula.gossip.cloud.HealthCheckedInstance;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests credentials in metadata. The endpoint and {@code toString()} mask them, and keep
 * the rest. Accessors and JSON have the raw value.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MaskingContractTests {

	private final Cluster cluster = Cluster.inMemory();

	private final ApplicationContext context = this.cluster.start(Application.class, this.cluster::control,
			"spring.cloud.discovery.enabled=true", "management.endpoints.web.exposure.include=gossip");

	private final GossipTestNode other = this.context.getBean(GossipTestNetwork.class)
		.join("db@127.0.0.1", "db", Map.of());

	@AfterAll
	void close() {
		this.cluster.close();
	}

	/**
	 * Angle brackets enclose what must be masked.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			user.password | <hush>
			broker        | amqp://guest:<hush>@mq/
			broker        | amqp://guest:<a;token=b>@mq;x
			db            | jdbc:postgresql://db/shop?user=app&password=<x>&ssl=true
			db            | jdbc:postgresql://db/shop?sslPassword=<a;b#$1>&ssl=true&PWD=<x>
			db            | jdbc:sqlserver://db;password=<a&b>;encrypt=true
			db            | jdbc:sqlserver://db:1433;user=app@shop;password=<p@ss>;encrypt=true
			db            | jdbc:sqlserver://db; Password = <{a;b}};c}>;encrypt=true
			hook          | https://app:<x>@example.org/?api_key=<x>&access-token=<eA==>
			db            | jdbc:db2://db:50000/shop:password=<x>;user=app;
			db            | jdbc:mysql://(host=db,password=<x>)/shop
			db            | postgres://app:<123;a=b>@db/shop
			note          | Forgot? Reset your password at level=2
			hook          | https://example.org/?token=<x>#section
			hook          | https://example.org/token?type=password&next=/secret
			""")
	void credentialShouldBeMaskedWhereItIsShown(String key, String value) {
		String raw = value.replaceAll("[<>]", "");
		String masked = value.replaceAll(" ?<.*?>", "******");
		this.other.updateMetadata(Map.of(key, raw, ServiceMetadata.HTTP_PORT, "8080"));
		GossipNode node = Cluster.service(this.context).getNodes().get(0);
		ServiceInstance instance = this.context.getBean(DiscoveryClient.class).getInstances("db").get(0);
		assertThat(this.context.getBean(GossipEndpoint.class).cluster("default").members().get(0).metadata())
			.containsEntry(key, masked);
		assertThat(List.of(node, instance, HealthCheckedInstance.of(instance)))
			.allSatisfy((shown) -> assertThat(shown.toString()).contains("db@127.0.0.1", key + "=" + masked));
		assertThat(node.metadata()).containsEntry(key, raw);
		assertThat(instance.getMetadata()).containsEntry(key, raw);
		assertThat(this.context.getBean(GossipMessageConverter.class).write(node)).asString().contains(raw);
	}

	@Test
	void instanceWithANullValueShouldStillBeShown() {
		assertThat(
				new GossipServiceInstance("a", "db", URI.create("http://db"), Collections.singletonMap("zone", null)))
			.asString()
			.contains("zone=null");
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
