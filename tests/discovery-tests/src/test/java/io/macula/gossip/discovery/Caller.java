package io.macula.gossip.discovery;

import java.time.Duration;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/**
 * An application that calls other services.
 */
@EnableAutoConfiguration
class Caller {

	@Bean
	@LoadBalanced
	RestClient.Builder restClientBuilder() {
		JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory();
		requests.setReadTimeout(Duration.ofSeconds(10));
		return RestClient.builder().requestFactory(requests);
	}

}
