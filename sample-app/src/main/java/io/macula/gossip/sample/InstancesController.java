package io.macula.gossip.sample;

import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.server.ResponseStatusException;

/**
 * Calls a service, by default this application's own, through Spring Cloud LoadBalancer,
 * and reports which instances answered.
 */
@RestController
@RequestMapping("/cluster")
class InstancesController {

	private static final int MAX_CALLS = 32;

	/**
	 * No call starts after this time, so that the page gets its response even if several
	 * instances are frozen.
	 */
	private static final Duration MAX_DURATION = Duration.ofSeconds(2);

	private final GossipClusterService cluster;

	private final ApplicationEventPublisher publisher;

	private final RestClient client;

	private final String service;

	InstancesController(GossipClusterService cluster, ApplicationEventPublisher publisher,
			@LoadBalanced RestClient.Builder client,
			@Value("${sample.calls:${spring.application.name}}") String service) {
		this.cluster = cluster;
		this.publisher = publisher;
		this.client = client.baseUrl("http://" + service).build();
		this.service = service;
	}

	@GetMapping("/instance")
	Answer instance() {
		return new Answer(String.valueOf(this.cluster.getNodeName()));
	}

	@GetMapping("/calls")
	Calls calls() {
		List<GossipNode> nodes = this.cluster.getTrustedNodes()
			.stream()
			.filter((node) -> this.service.equalsIgnoreCase(node.application()))
			.toList();
		// Two rounds, because all open pages share LoadBalancer's round-robin position
		long planned = Math.min(MAX_CALLS, Math.max(1, 2 * nodes.stream().filter(GossipNode::isReady).count()));
		long deadline = System.nanoTime() + MAX_DURATION.toNanos();
		Map<String, Integer> answers = new HashMap<>();
		Set<String> problems = new LinkedHashSet<>();
		int calls = 0;
		while (calls < planned && deadline - System.nanoTime() > 0) {
			calls++;
			try {
				answers.merge(call(), 1, Integer::sum);
			}
			catch (RestClientException ex) {
				problems.add("A call to http://%s failed: %s.".formatted(this.service, reason(ex)));
			}
			catch (IllegalStateException | IllegalArgumentException ex) {
				// LoadBalancer throws either one when it has no instance
				problems.add("No instance of '%s' is ready.".formatted(this.service));
			}
		}
		List<Instance> instances = nodes.stream()
			.map((node) -> new Instance(node.name().value(), node.isReady(),
					answers.getOrDefault(node.name().value(), 0)))
			.toList();
		return new Calls(this.service, this.cluster.isReady(), calls, instances, List.copyOf(problems));
	}

	/**
	 * Change this node's readiness. Only JSON is accepted, which a browser does not send
	 * on behalf of another site.
	 */
	@PostMapping(path = "/readiness", consumes = MediaType.APPLICATION_JSON_VALUE)
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void setReadiness(@RequestBody Readiness readiness) {
		if (!this.cluster.isRunning()) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "This node is not part of the cluster");
		}
		AvailabilityChangeEvent.publish(this.publisher, this,
				readiness.ready() ? ReadinessState.ACCEPTING_TRAFFIC : ReadinessState.REFUSING_TRAFFIC);
	}

	private String call() {
		Answer answer = this.client.get().uri("/cluster/instance").retrieve().body(Answer.class);
		String node = (answer != null) ? answer.node() : null;
		if (node == null) {
			throw new RestClientException("The response has no node name");
		}
		return node;
	}

	private static String reason(RestClientException ex) {
		if (ex instanceof RestClientResponseException response) {
			return "the instance responded with status " + response.getStatusCode().value();
		}
		if (ex.contains(HttpTimeoutException.class)) {
			return "the instance did not respond in time";
		}
		if (ex.contains(ConnectException.class)) {
			return "the instance is not reachable";
		}
		return (ex instanceof ResourceAccessException) ? "the connection broke" : "the response was not readable";
	}

	record Answer(@Nullable String node) {

	}

	record Readiness(boolean ready) {

	}

	/**
	 * The result of a series of calls.
	 *
	 * @param service the service id
	 * @param ready whether this node is ready
	 * @param calls number of calls made
	 * @param instances the service's trusted nodes, ready or not
	 * @param problems one sentence for each kind of failure
	 */
	record Calls(String service, boolean ready, int calls, List<Instance> instances, List<String> problems) {

	}

	record Instance(String node, boolean ready, int answers) {

	}

}
