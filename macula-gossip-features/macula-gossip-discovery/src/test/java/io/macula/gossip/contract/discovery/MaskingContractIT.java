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
 * Tests credentials in metadata. The endpoint and {@code toString()} show a value only if
 * it is plain. Accessors and JSON have the raw value.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MaskingContractIT {

	private final Cluster cluster = Cluster.inMemory();

	private final ApplicationContext context = this.cluster.start(Application.class, this.cluster::control,
			"spring.cloud.discovery.enabled=true", "management.endpoints.web.exposure.include=gossip");

	private final GossipTestNode other = this.context.getBean(GossipTestNetwork.class)
		.join("db@127.0.0.1", "db", Map.of());

	@AfterAll
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			user.password | hush
			db.pass       | hush
			dbPass        | hush
			DB_PASS       | hush
			cookie        | hush
			login         | admin:hush
			broker        | amqp://guest:hush@mq/
			broker        | amqp://guest:12/hush@mq/
			db            | app/hush@db
			db            | jdbc:oracle:thin:app/hush@db:1521/shop
			db            | jdbc:postgresql://db/shop?user=app&password=hush&ssl=true
			db            | jdbc:sqlserver://db; Password = {hush};encrypt=true
			db            | jdbc:db2://db:50000/shop:password=hush;user=app;
			db            | jdbc:mysql://(host=db,password=hush)/shop
			db            | Server=db;Password=hush;
			blob          | AccountName=shop;AccountKey=hush
			blob          | https://example.org/file?sig=hush
			repository    | https://hush@example.org/shop.git
			header        | Bearer hush
			header        | Basic YWRtaW46aHVzaA
			note          | the password is hush
			settings      | {"user":"app","pw":"hush"}
			session       | eyJhbGciOiJIUzI1NiJ9.e30.c2ln
			hook          | https://example.org/services/T000/B000/aB3dE6gH9jK2mN5pQ8sT1vW4
			value         | 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
			""")
	void possibleCredentialShouldBeMaskedWhole(String key, String value) {
		assertShownAs(key, value, "******");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			zone      | eu-west-1a
			team      | Z\u00FCrich (North), 2nd floor
			bypass    | true
			weight    | -0.5
			version   | 1.4.0-RC1+build.7
			commit    | 21ad03bf9f86d081884c7d659a2feaa0c55ad015
			id        | 123e4567-e89b-12d3-a456-426614174000
			image     | example.org/shop:1.25-alpine
			image     | shop:latest
			image     | registry.example.org:5000/shop:stable
			rack      | '#12'
			built     | 2026-11-23T10:00:19.567+01:00
			k8s.pod   | token-service-7d4b9c-x2x9k
			brokers   | 10.0.0.7:9092,[fd00::7]:9092
			address   | fe80:0:0:0:0:0:0:1%eth0
			folder    | /var/lib/shop
			folder    | C:\\Program Files\\Shop
			docs      | https://example.org:8443/shop/v1/
			db        | jdbc:postgresql://db/shop
			empty     | ''
			""")
	void plainValueShouldBeShown(String key, String value) {
		assertShownAs(key, value, value);
	}

	private void assertShownAs(String key, String raw, String masked) {
		this.other.updateMetadata(Map.of(key, raw, ServiceMetadata.HTTP_PORT, "8080"));
		GossipNode node = Cluster.service(this.context).getNodes().get(0);
		ServiceInstance instance = this.context.getBean(DiscoveryClient.class).getInstances("db").get(0);
		assertThat(this.context.getBean(GossipEndpoint.class).cluster("default").members().get(0).metadata())
			.containsEntry(key, masked);
		assertThat(List.of(node, instance, HealthCheckedInstance.of(instance)))
			.allSatisfy((shown) -> assertThat(shown.toString()).contains("db@127.0.0.1", key + "=" + masked));
		assertThat(node.metadata()).containsEntry(key, raw);
		assertThat(instance.getMetadata()).containsEntry(key, raw);
		GossipMessageConverter json = this.context.getBean(GossipMessageConverter.class);
		assertThat(json.read(json.write(node), Map.class)).asString().contains(raw);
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
