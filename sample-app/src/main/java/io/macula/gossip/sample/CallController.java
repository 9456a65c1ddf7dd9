package io.macula.gossip.sample;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.macula.gossip.GossipClusterService;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/**
 * A load-balanced call: calls a service by its name, and reports which instances
 * responded. The service is {@code sample.calls}, or else this application.
 */
@RestController
class CallController {

	private static final int CALLS = 4;

	private final GossipClusterService cluster;

	private final RestClient client;

	private final String service;

	CallController(GossipClusterService cluster, @LoadBalanced RestClient.Builder builder,
			@Value("${sample.calls:${spring.application.name}}") String service) {
		this.cluster = cluster;
		this.client = builder.baseUrl("http://" + service).build();
		this.service = service;
	}

	@GetMapping(path = "/cluster/instance", produces = MediaType.TEXT_PLAIN_VALUE)
	String instance() {
		return String.valueOf(this.cluster.getNodeName());
	}

	@GetMapping("/cluster/calls")
	Calls calls() {
		Map<String, Integer> responses = new TreeMap<>();
		Set<String> problems = new LinkedHashSet<>();
		for (int i = 0; i < CALLS; i++) {
			try {
				String node = this.client.get().uri("/cluster/instance").retrieve().body(String.class);
				responses.merge(String.valueOf(node), 1, Integer::sum);
			}
			catch (RestClientException ex) {
				problems.add("A call to http://%s failed: %s".formatted(this.service, ex.getMostSpecificCause()));
			}
			catch (IllegalStateException | IllegalArgumentException ex) {
				// LoadBalancer throws either one when it has no instance
				problems.add("No instance of '%s' is ready.".formatted(this.service));
			}
		}
		return new Calls(this.service, CALLS, responses, problems);
	}

	record Calls(String service, int calls, Map<String, Integer> responses, Set<String> problems) {

	}

}
