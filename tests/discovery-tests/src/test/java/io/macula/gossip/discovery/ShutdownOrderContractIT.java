package io.macula.gossip.discovery;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a stopping instance leaves discovery before its web server stops.
 */
class ShutdownOrderContractIT {

	private final Applications applications = new Applications();

	@AfterEach
	void close() {
		this.applications.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "graceful", "immediate" })
	void callerShouldStopListingAnInstanceWhileItsServerStillResponds(String shutdown) {
		int steady = Applications.port(this.applications.start("orders", OrdersApplication.class, "label=steady"));
		ConfigurableApplicationContext caller = this.applications.start("caller", Caller.class);
		ConfigurableApplicationContext leaving = this.applications.start("orders", BeforeTheServerStops.class,
				"label=leaving", "server.shutdown=" + shutdown);
		Applications.awaitAnswersFrom(caller, "steady", "leaving");
		int port = Applications.port(leaving);
		List<Object> seen = new ArrayList<>();
		leaving.getBean(BeforeTheServerStops.class).action = () -> {
			seen.add(caller.getBean(DiscoveryClient.class)
				.getInstances("orders")
				.stream()
				.map(ServiceInstance::getPort)
				.toList());
			seen.add(Applications.get(port, "/label"));
		};
		leaving.close();
		assertThat(seen).containsExactly(List.of(steady), "200 leaving");
	}

	/**
	 * Has the default phase, which stops before that of the web server.
	 */
	@Import(OrdersApplication.class)
	static class BeforeTheServerStops implements SmartLifecycle {

		private volatile Runnable action;

		@Override
		public void start() {
		}

		@Override
		public void stop() {
			this.action.run();
		}

		@Override
		public boolean isRunning() {
			return this.action != null;
		}

	}

}
