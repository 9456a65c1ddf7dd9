package io.macula.gossip.discovery;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import com.jayway.jsonpath.JsonPath;
import de.codecentric.boot.admin.server.config.EnableAdminServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.filter.FilterDefinition;
import org.springframework.cloud.gateway.route.CompositeRouteLocator;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.route.RouteDefinitionLocator;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.ImportHttpServices;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that HTTP clients, Spring Cloud Gateway and Spring Boot Admin reach a real
 * instance through discovery.
 */
@Tag("slow")
class ClientLibraryIT {

	private static final Applications applications = new Applications();

	private static ConfigurableApplicationContext orders;

	private static ConfigurableApplicationContext caller;

	@BeforeAll
	static void start() {
		orders = applications.start("orders", OrdersApplication.class, "management.server.port=0",
				"management.server.address=127.0.0.1", "management.endpoints.web.base-path=/manage");
		caller = applications.start("caller", Clients.class);
		Awaitility.await().until(() -> !caller.getBean(DiscoveryClient.class).getInstances("orders").isEmpty());
	}

	@AfterAll
	static void close() {
		applications.close();
	}

	@Test
	void restClientShouldReachTheInstance() {
		RestClient client = caller.getBean(RestClient.Builder.class).build();
		assertThat(client.get().uri("http://orders/label").retrieve().body(String.class)).isEqualTo("orders");
	}

	@Test
	void webClientShouldReachTheInstance() {
		WebClient client = caller.getBean(WebClient.Builder.class).build();
		assertThat(client.get().uri("http://orders/label").retrieve().bodyToMono(String.class).block())
			.isEqualTo("orders");
	}

	@Test
	void httpInterfaceShouldReachTheInstance() {
		assertThat(caller.getBean(OrdersExchange.class).label()).isEqualTo("orders");
	}

	@Test
	void openFeignShouldReachTheInstance() {
		assertThat(caller.getBean(OrdersFeignClient.class).label()).isEqualTo("orders");
	}

	@Test
	void gatewayShouldUpdateItsRoutesWhenTheReadinessOfAnInstanceChanges() {
		try (ConfigurableApplicationContext gateway = applications.start("gateway", Gateway.class,
				"spring.main.web-application-type=reactive", "spring.cloud.gateway.server.webflux.enabled=true",
				"spring.cloud.gateway.server.webflux.discovery.locator.enabled=true")) {
			awaitResponse(gateway, "/orders/label", "200 orders");
			AvailabilityChangeEvent.publish(orders, ReadinessState.REFUSING_TRAFFIC);
			try {
				awaitResponse(gateway, "/orders/label", "404");
			}
			finally {
				AvailabilityChangeEvent.publish(orders, ReadinessState.ACCEPTING_TRAFFIC);
			}
			awaitResponse(gateway, "/orders/label", "200 orders");
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { SlowGateway.class, OwnDefinitionsGateway.class, OwnRoutesGateway.class })
	void gatewayShouldKeepTheNewestRoutesWhenRefreshesFinishOutOfOrder(Class<?> application) {
		try (ConfigurableApplicationContext gateway = applications.start("gateway", application,
				"spring.main.web-application-type=reactive", "spring.cloud.gateway.server.webflux.enabled=true",
				"spring.cloud.gateway.server.webflux.discovery.locator.enabled=" + (application == SlowGateway.class));
				ConfigurableApplicationContext stock = applications.start("stock", OrdersApplication.class)) {
			awaitResponse(gateway, "/stock/label", "200");
			AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);
			awaitResponse(gateway, "/stock/label", "404");
			CompletableFuture<Route> older = new CompletableFuture<>();
			gateway.getBean(SlowGateway.class).nextRefresh.set(Mono.fromFuture(older));
			gateway.publishEvent(new RefreshRoutesEvent(this));
			AvailabilityChangeEvent.publish(stock, ReadinessState.ACCEPTING_TRAFFIC);
			awaitResponse(gateway, "/stock/label", "200");
			assertThat(older.getNumberOfDependents()).as("number of route refreshes that the test is still blocking")
				.isOne();
			older.complete(null);
			awaitResponse(gateway, "/stock/label", "200");
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { CountingGateway.class, BuilderGateway.class })
	void gatewayWithStaticRoutesShouldNotReceiveRepeatedHeartbeatEvents(Class<?> application) {
		try (ConfigurableApplicationContext gateway = applications.start("gateway", application,
				"spring.main.web-application-type=reactive", "spring.cloud.gateway.server.webflux.enabled=true",
				"spring.cloud.gateway.server.webflux.routes[0].uri=lb://stock",
				"spring.cloud.gateway.server.webflux.routes[0].predicates[0]=Path=/label");
				ConfigurableApplicationContext stock = applications.start("stock", OrdersApplication.class)) {
			awaitResponse(gateway, "/label", "200");
			AtomicInteger heartbeats = gateway.getBean(CountingGateway.class).heartbeats;
			// Allow one more HeartbeatEvent, because the event for the new "stock"
			// instance may not have been published yet
			int limit = heartbeats.get() + 1;
			Awaitility.await()
				.during(Duration.ofSeconds(6))
				.atMost(Duration.ofSeconds(15))
				.until(() -> heartbeats.get() <= limit);
		}
	}

	@Test
	void clientsShouldStillReachServicesWhenAnApplicationHasAnUnusualNameOrMetadata() {
		try (ConfigurableApplicationContext spaced = applications.start("My Orders", OrdersApplication.class,
				"label=spaced", "macula.gossip.metadata.cors=yes", "macula.gossip.metadata.response-timeout=soon",
				"macula.gossip.metadata.weight=heavy");
				ConfigurableApplicationContext odd = applications.start("b\u00fccher_1.", OrdersApplication.class);
				ConfigurableApplicationContext invalid = applications.start("a{b}(", OrdersApplication.class);
				ConfigurableApplicationContext gateway = applications.start("gateway", Gateway.class,
						"spring.main.web-application-type=reactive", "spring.cloud.gateway.server.webflux.enabled=true",
						"spring.cloud.gateway.server.webflux.discovery.locator.enabled=true");
				ConfigurableApplicationContext admin = applications.start("admin", Admin.class)) {
			Awaitility.await()
				.until(() -> gateway.getBean(DiscoveryClient.class).getServices().contains("b\u00fccher_1."));
			awaitResponse(gateway, "/My-Orders/label", "200 spaced");
			awaitResponse(gateway, "/orders/label", "200 orders");
			Awaitility.await().untilAsserted(() -> assertThat(healthUrls(admin, "orders")).hasSize(1));
			assertThat(caller.getBean(OrdersFeignClient.class).label()).isEqualTo("orders");
			assertThat(caller.getBean(DiscoveryClient.class).getInstances("My Orders")).hasSize(1);
		}
	}

	@Test
	void springBootAdminShouldUpdateItsInstanceListWhenInstancesJoinOrLeave() {
		try (ConfigurableApplicationContext admin = applications.start("admin", Admin.class)) {
			String healthUrl = "http://127.0.0.1:%s/manage/health"
				.formatted(orders.getEnvironment().getProperty("local.management.port"));
			Awaitility.await().untilAsserted(() -> assertThat(healthUrls(admin, "orders")).containsExactly(healthUrl));
			ConfigurableApplicationContext late = applications.start("late", OrdersApplication.class);
			Awaitility.await().untilAsserted(() -> assertThat(healthUrls(admin, "late")).hasSize(1));
			late.close();
			Awaitility.await()
				.untilAsserted(() -> assertThat(get(admin, "/applications")).doesNotContainIgnoringCase("\"late\""));
		}
	}

	/**
	 * Return the health URLs of a service's instances. Include only the instances that
	 * Spring Boot Admin reports as up.
	 */
	private static List<String> healthUrls(ConfigurableApplicationContext admin, String service) {
		return JsonPath.read(get(admin, "/instances").substring("200 ".length()),
				"$[?(@.registration.name == '%s' && @.statusInfo.status == 'UP')].registration.healthUrl"
					.formatted(service));
	}

	private static void awaitResponse(ConfigurableApplicationContext server, String path, String start) {
		// Wait only 10 s. With a longer wait, the test could pass merely because a
		// HeartbeatEvent is repeated after 30 s, or LoadBalancer's cache expires after 35
		// s. Poll slowly, so that the gateway has time to refresh its routes.
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.pollInterval(Duration.ofMillis(100))
			.untilAsserted(() -> assertThat(get(server, path)).startsWith(start));
	}

	private static String get(ConfigurableApplicationContext server, String path) {
		return Applications.get(Applications.port(server), path, "Accept", "application/json");
	}

	interface OrdersExchange {

		@GetExchange("/label")
		String label();

	}

	@FeignClient("orders")
	interface OrdersFeignClient {

		@GetMapping("/label")
		String label();

	}

	@Import(Caller.class)
	@EnableFeignClients(clients = OrdersFeignClient.class)
	@ImportHttpServices(group = "orders", types = OrdersExchange.class)
	static class Clients {

		@Bean
		@LoadBalanced
		WebClient.Builder webClientBuilder() {
			return WebClient.builder();
		}

	}

	@EnableAutoConfiguration
	static class Gateway {

	}

	static class CountingGateway extends Gateway {

		private final AtomicInteger heartbeats = new AtomicInteger();

		@EventListener(HeartbeatEvent.class)
		void heartbeat() {
			this.heartbeats.incrementAndGet();
		}

	}

	static class BuilderGateway extends CountingGateway {

		@Bean
		RouteLocator routes(RouteLocatorBuilder builder) {
			return builder.routes().route((route) -> route.path("/orders").uri("lb://orders")).build();
		}

		@Bean
		RouteLocator advisedRoutes(RouteLocatorBuilder builder) {
			return (RouteLocator) new ProxyFactory(
					builder.routes().route((route) -> route.path("/bills").uri("lb://bills")).build())
				.getProxy();
		}

		@Bean
		@RefreshScope
		RouteLocator refreshedRoutes(RouteLocatorBuilder builder) {
			return builder.routes().route((route) -> route.path("/prices").uri("lb://prices")).build();
		}

	}

	static class SlowGateway extends Gateway {

		private final AtomicReference<Mono<Route>> nextRefresh = new AtomicReference<>(Mono.empty());

		/**
		 * Return a route locator that lets a test delay the next route refresh. The
		 * locator must be one of Spring Cloud Gateway's own classes. With a custom class,
		 * the starter would trigger extra route refreshes, which could correct stale
		 * routes before the test notices them.
		 */
		@Bean
		RouteLocator slowRoutes() {
			return new CompositeRouteLocator(Flux.just(() -> this.nextRefresh.getAndSet(Mono.empty()).flux()));
		}

	}

	static class OwnDefinitionsGateway extends SlowGateway {

		@Bean
		RouteDefinitionLocator definitions(ReactiveDiscoveryClient discovery) {
			return () -> discovery.getServices()
				.map((service) -> new RouteDefinition("%1$s=lb://%1$s,Path=/%1$s/**".formatted(service)))
				.doOnNext((route) -> route.getFilters().add(new FilterDefinition("StripPrefix=1")));
		}

	}

	static class OwnRoutesGateway extends SlowGateway {

		@Bean
		RouteLocator routes(ReactiveDiscoveryClient discovery, RouteLocatorBuilder builder) {
			return () -> discovery.getServices()
				.concatMap((service) -> builder.routes()
					.route((route) -> route.path("/" + service + "/**")
						.filters((filters) -> filters.stripPrefix(1))
						.uri("lb://" + service))
					.build()
					.getRoutes());
		}

	}

	@EnableAutoConfiguration
	@EnableAdminServer
	static class Admin {

	}

}
