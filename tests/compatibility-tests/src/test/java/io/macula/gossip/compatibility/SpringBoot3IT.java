package io.macula.gossip.compatibility;

import java.net.URI;
import java.time.Instant;
import java.util.List;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.test.AutoConfigureTestGossip;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the starter and the test starter on Spring Boot 3.5.
 */
@SpringBootTest(properties = { "macula.gossip.health.minimum-nodes=1", "macula.gossip.interval=2s ",
		"macula.gossip.peers=10.0.0.7," })
@AutoConfigureTestGossip
class SpringBoot3IT {

	/**
	 * Matches the classes that are never loaded on Spring Boot 3, because a condition
	 * excludes them.
	 */
	private static final String ONLY_ON_SPRING_BOOT_4 = ".*GrpcServerMetadata|.*[.$](GossipHealthIndicator|GossipHealthContributorAutoConfiguration|SpringBoot4Configuration|Boot4HealthGroups|bus|GossipBusAutoConfiguration|hazelcast)\\b.*";

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private GossipClusterService cluster;

	@Test
	void handlerShouldAnswerACallFromASimulatedNode() {
		GossipTestNode billing = this.network.join("billing");
		QuoteApplication.Quote answer = billing
			.call(this.cluster.getNodeName(), "quotes", new QuoteApplication.Quote("apples", Instant.EPOCH, ""),
					QuoteApplication.Quote.class)
			.join();
		assertThat(answer.at()).isEqualTo(Instant.ofEpochSecond(1));
		assertThat(answer.springBoot()).startsWith("3.5.");
	}

	@Test
	void healthShouldBeUpWhenTheMinimumNumberOfNodesIsConnected(@Autowired HealthEndpoint health) {
		assertThat(health.healthForPath("gossip").getStatus().getCode()).isEqualTo("DOWN");
		this.network.join("billing");
		assertThat(health.healthForPath("gossip").getStatus().getCode()).isEqualTo("UP");
	}

	@Test
	void loadBalancerShouldChooseOnlyReadyInstances(@Autowired LoadBalancerClient loadBalancer,
			@Autowired DiscoveryClient discovery, @Autowired HealthEndpoint health) {
		URI uri = URI.create("http://127.0.0.1:7001");
		GossipTestNode orders = this.network.addInstance("orders", uri);
		assertThat(discovery.getInstances("orders")).hasSize(1);
		assertThat(loadBalancer.choose("orders").getUri()).isEqualTo(uri);
		orders.setReady(false);
		assertThat(loadBalancer.choose("orders")).isNull();
		assertThat(health.healthForPath("discoveryComposite").getStatus().getCode()).isEqualTo("UP");
	}

	/**
	 * The library is compiled against Spring Boot 4. Without this test, a call to a
	 * method that Spring Boot 3.5 lacks would fail only at run time.
	 */
	@Test
	void everySpringMethodAndFieldThatTheLibraryUsesShouldExistInSpringBoot3() {
		List<JavaAccess<?>> accesses = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
			.withImportOption((location) -> !location.contains("/gossip/testing/"))
			.importPackages("io.macula.gossip")
			.stream()
			.filter((type) -> !type.getName().matches(ONLY_ON_SPRING_BOOT_4))
			.flatMap((type) -> type.getAccessesFromSelf().stream())
			.filter((access) -> access.getTargetOwner()
				.getName()
				.matches("(org\\.springframework|io\\.micrometer|com\\.fasterxml)\\..*"))
			.toList();
		assertThat(accesses).hasSizeGreaterThan(200);
		assertThat(accesses)
			.filteredOn((access) -> access.getTarget().resolveMember().isEmpty()
					&& !access.getName().matches("getClass|toString|equals|hashCode"))
			.extracting(JavaAccess::getDescription)
			.isEmpty();
	}

}
