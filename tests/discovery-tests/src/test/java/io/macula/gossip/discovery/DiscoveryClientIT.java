package io.macula.gossip.discovery;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.test.AutoConfigureTestGossip;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the starter's {@link DiscoveryClient} and {@link ReactiveDiscoveryClient},
 * with simulated instances.
 */
@SpringBootTest(classes = DiscoveryClientIT.Shop.class, webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "spring.application.name=Shop",
				"spring.cloud.discovery.client.simple.instances.billing[0].uri=http://127.0.0.1:7000" })
@AutoConfigureTestGossip
@ExtendWith(OutputCaptureExtension.class)
class DiscoveryClientIT {

	private static final URI FIRST = URI.create("http://127.0.0.1:7001");

	private static final URI SECOND = URI.create("https://[::1]:7002");

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private GossipClusterService cluster;

	@Autowired
	private DiscoveryClient discovery;

	@Autowired
	private ReactiveDiscoveryClient reactive;

	@Autowired
	private LoadBalancerClient loadBalancer;

	@LocalServerPort
	private int port;

	@Test
	void getInstancesShouldFindTheLocalInstanceByCaseInsensitiveServiceName(@Autowired Registration registration) {
		assertThat(this.discovery.getInstances("SHOP")).singleElement().satisfies((instance) -> {
			assertThat(instance.getInstanceId()).isEqualTo(this.cluster.getNodeName().value());
			assertThat(instance.getServiceId()).isEqualTo("Shop");
			assertThat(instance.getUri()).hasToString("http://127.0.0.1:" + this.port).isEqualTo(registration.getUri());
		});
		assertThat(this.discovery.getServices()).containsOnly("Shop", "billing");
	}

	@Test
	void getInstancesShouldOmitAnInstanceThatRefusesTraffic(@Autowired ApplicationContext context) {
		AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
		List<ServiceInstance> whileRefusing = this.discovery.getInstances("shop");
		AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
		assertThat(whileRefusing).isEmpty();
		assertThat(this.discovery.getInstances("shop")).hasSize(1);
	}

	@Test
	void blockingAndReactiveClientsShouldListOnlyReadyInstances() {
		GossipTestNode first = this.network.addInstance("orders", FIRST);
		this.network.addInstance("Orders", SECOND);
		assertListed(FIRST, SECOND);
		first.setReady(false);
		assertListed(SECOND);
		first.setReady(true);
		assertListed(FIRST, SECOND);
		first.leave();
		assertListed(SECOND);
	}

	@Test
	void getInstancesShouldReturnTheSameListObjectWhenNoInstanceHasChanged() {
		this.network.addInstance("orders", FIRST);
		assertThat(this.discovery.getInstances("orders")).hasSize(1).isSameAs(this.discovery.getInstances("orders"));
	}

	@Test
	void loadBalancerShouldUseNewInstancesImmediately() {
		assertThat(this.loadBalancer.choose("orders")).isNull();
		GossipTestNode first = this.network.addInstance("orders", FIRST);
		assertThat(this.loadBalancer.choose("orders").getUri()).isEqualTo(FIRST);
		this.network.addInstance("orders", SECOND);
		first.setReady(false);
		assertThat(List.of(this.loadBalancer.choose("orders"), this.loadBalancer.choose("orders")))
			.extracting(ServiceInstance::getUri)
			.containsOnly(SECOND);
	}

	@Test
	void loadBalancerShouldStillCacheInstancesFromOtherDiscoveryClients(@Autowired ApplicationContext context) {
		LoadBalancerCacheManager caches = context.getBean(LoadBalancerCacheManager.class);
		assertThat(this.loadBalancer.choose("billing").getPort()).isEqualTo(7000);
		assertThat(caches.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME).get("billing"))
			.isNotNull();
	}

	@Test
	void instanceShouldKeepItsPublishedPortWhenItsMetadataIsReplaced() {
		this.cluster.updateMetadata(Map.of("zone", "north"));
		ServiceInstance instance = this.discovery.getInstances("shop").get(0);
		assertThat(instance.getPort()).isEqualTo(this.port);
		assertThat(instance.getMetadata()).containsEntry("zone", "north");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			http.port               | 80@elsewhere.invalid
			http.port               | 65536
			http.port               | 0
			http.host               | elsewhere.invalid/path
			http.host               | user@elsewhere.invalid
			http.scheme             | file
			http.context-path       | @elsewhere.invalid
			management.port         | eighty
			management.address      | elsewhere.invalid:80
			management.context-path | //elsewhere.invalid
			health.path             | ../shutdown
			""")
	void whenAnInstanceHasInvalidMetadataShouldExcludeOnlyThatInstanceFromDiscovery(String key, String value,
			CapturedOutput output) {
		this.network.addInstance("orders", FIRST);
		Map<String, String> metadata = new HashMap<>(Map.of("http.port", "7003"));
		metadata.put(key, value);
		this.network.join("invalid", "orders", metadata);
		assertListed(FIRST);
		assertThat(output.getAll())
			.contains("Leaving invalid@127.0.0.1 out of service discovery: its metadata '%s' is not".formatted(key));
	}

	@Test
	void eachInstanceChangeShouldPublishAHeartbeatEventWithANewValue(@Autowired Shop shop) {
		int before = shop.heartbeats.size();
		this.network.addInstance("orders", FIRST).setReady(false);
		assertThat(shop.heartbeats).hasSize(before + 2).doesNotHaveDuplicates();
	}

	@Test
	void discoveryClientHealthIndicatorsShouldReportUp(@Autowired HealthEndpoint health) {
		assertThat(health.healthForPath("discoveryComposite", "discoveryClient").getStatus()).isEqualTo(Status.UP);
		assertThat(health.healthForPath("reactiveDiscoveryClients", "Gossip Reactive Discovery Client").getStatus())
			.isEqualTo(Status.UP);
	}

	private void assertListed(URI... uris) {
		assertThat(this.discovery.getInstances("orders")).extracting(ServiceInstance::getUri)
			.containsExactlyInAnyOrder(uris);
		assertThat(this.reactive.getInstances("orders").map(ServiceInstance::getUri).toIterable())
			.containsExactlyInAnyOrder(uris);
	}

	@EnableAutoConfiguration
	static class Shop {

		private final List<Object> heartbeats = new CopyOnWriteArrayList<>();

		@EventListener
		void record(HeartbeatEvent event) {
			this.heartbeats.add(event.getValue());
		}

	}

}
