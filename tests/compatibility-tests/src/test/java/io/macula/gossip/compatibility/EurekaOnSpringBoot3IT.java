package io.macula.gossip.compatibility;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.test.GossipTestNetwork;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.netflix.eureka.EurekaInstanceConfigBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an application on Spring Boot 3.5 that uses both the starter and the Eureka
 * client. A listener for {@code InstanceRegisteredEvent<EurekaInstanceConfigBean>} must
 * not receive an {@link InstanceRegisteredEvent} from the starter. With Spring Cloud for
 * Boot 3.5, the listener's type argument alone does not filter the events.
 */
class EurekaOnSpringBoot3IT {

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void listenerForEurekaRegistrationShouldNotReceiveGossipRegistration(boolean eureka) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(QuoteApplication.class,
				Listener.class)
			.initializers((starting) -> starting.getBeanFactory().registerSingleton("network", new GossipTestNetwork()))
			.run("--spring.application.name=orders", "--server.address=127.0.0.1", "--server.port=0",
					"--eureka.client.enabled=" + eureka, "--eureka.client.register-with-eureka=false",
					"--eureka.client.fetch-registry=false")) {
			assertThat(context.getBean(GossipClusterService.class).isReady()).isTrue();
			assertThat(context.getBean(Listener.class).names).isEqualTo(eureka ? List.of("orders") : List.of());
		}
	}

	static class Listener {

		private final List<String> names = new CopyOnWriteArrayList<>();

		@EventListener
		void registered(InstanceRegisteredEvent<EurekaInstanceConfigBean> event) {
			this.names.add(event.getConfig().getAppname());
		}

	}

}
