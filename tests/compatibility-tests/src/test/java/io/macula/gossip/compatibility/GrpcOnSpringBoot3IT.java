package io.macula.gossip.compatibility;

import java.util.concurrent.TimeUnit;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.macula.gossip.test.AutoConfigureTestGossip;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for gRPC discovery on Spring Boot 3.5.
 */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "spring.application.name=orders", "server.address=127.0.0.1",
				"macula.gossip.discovery.host=127.0.0.1", "server.http2.enabled=true",
				"spring.grpc.server.enabled=true", "spring.grpc.client.channels.orders.address=gossip:///orders" })
@AutoConfigureTestGossip
@DirtiesContext
class GrpcOnSpringBoot3IT {

	@Test
	void clientShouldDiscoverAGrpcServerThatRunsInTheServletContainer(@Autowired GrpcChannelFactory channels) {
		assertThat(HealthGrpc.newBlockingStub(channels.createChannel("orders"))
			.withDeadlineAfter(20, TimeUnit.SECONDS)
			.check(HealthCheckRequest.getDefaultInstance())
			.getStatus()).isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
	}

	@TestConfiguration
	static class Services {

		@Bean
		BindableService orders() {
			return () -> ServerServiceDefinition.builder("Orders").build();
		}

	}

}
