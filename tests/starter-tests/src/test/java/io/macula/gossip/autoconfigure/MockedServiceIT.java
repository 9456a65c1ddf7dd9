package io.macula.gossip.autoconfigure;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.autoconfigure.cache.GossipCacheAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.after;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.never;

/**
 * Tests for replacing the service with an unstubbed mock in an application's tests.
 */
class MockedServiceIT {

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = WebEnvironment.NONE)
	class WithoutActuator {

		@MockitoBean
		private GossipClusterService service;

		@Autowired
		private ConfigurableApplicationContext context;

		@Test
		void contextShouldNotStartTheMockedService() {
			assertThat(this.context.getBean(GossipClusterService.class)).isSameAs(this.service);
			then(this.service).should(never()).start();
		}

	}

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = WebEnvironment.NONE,
			properties = "macula.gossip.cache.names=prices")
	@ImportAutoConfiguration(GossipCacheAutoConfiguration.class)
	class WithDeepStubsAndCaches {

		@MockitoBean(answers = Answers.RETURNS_DEEP_STUBS)
		private GossipClusterService service;

		@Test
		void timerShouldNotCallTheMock() {
			clearInvocations(this.service);
			then(this.service).should(after(1500).never()).isRunning();
		}

	}

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = WebEnvironment.NONE)
	class WithMockedPublisher {

		@MockitoBean
		private ApplicationEventPublisher publisher;

		@Autowired
		private GossipClusterService service;

		@Test
		void serviceShouldBeCreatedWithoutCallingTheApplicationsMockedPublisher() {
			assertThat(this.service.getCluster()).isEqualTo("default");
			then(this.publisher).shouldHaveNoInteractions();
		}

	}

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = WebEnvironment.NONE,
			properties = { "management.endpoints.jmx.exposure.include=*", "spring.jmx.enabled=true" })
	@ImportAutoConfiguration({ GossipEndpointAutoConfiguration.class, GossipHealthContributorAutoConfiguration.class,
			GossipMetricsAutoConfiguration.class })
	class WithActuator {

		@MockitoBean
		private GossipClusterService service;

		@Autowired
		private GossipEndpoint endpoint;

		@Autowired
		private HealthIndicator gossipHealthContributor;

		@Autowired
		private MeterRegistry registry;

		@Test
		void actuatorShouldReportNoClusterWhenTheServiceIsMocked() {
			assertThat(this.endpoint.gossip().clusters()).isEmpty();
			assertThat(this.gossipHealthContributor.health().getStatus()).isEqualTo(Status.UNKNOWN);
			assertThat(this.registry.find("macula.gossip.nodes").meters()).isEmpty();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	static class Application {

		@Bean
		MeterRegistry meterRegistry() {
			return new SimpleMeterRegistry();
		}

	}

}
