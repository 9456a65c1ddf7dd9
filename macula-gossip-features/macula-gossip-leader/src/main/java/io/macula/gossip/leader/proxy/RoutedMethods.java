package io.macula.gossip.leader.proxy;

import java.lang.reflect.Method;
import java.util.List;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.leader.LeaderOnly;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Refuses {@link LeaderOnly} on a broker's listener, a request mapping or a
 * {@link GossipHandler}. A message or request may reach only one instance. If that is a
 * follower, it skips the call, and the leader never gets it.
 */
final class RoutedMethods {

	/** The first marks the listeners of JMS, Kafka, RabbitMQ and Pulsar. */
	private static final List<String> BROKER_LISTENERS = List.of(
			"org.springframework.messaging.handler.annotation.MessageMapping",
			"io.awspring.cloud.sqs.annotation.SqsListener");

	private static final List<String> REQUEST_MAPPINGS = List.of(
			"org.springframework.web.bind.annotation.RequestMapping",
			"org.springframework.web.service.annotation.HttpExchange");

	private RoutedMethods() {
	}

	static void check(String job, Method method) {
		MergedAnnotations annotations = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
		if (BROKER_LISTENERS.stream().anyMatch(annotations::isPresent) || implementsMessageListener(method)) {
			throw refusal(job, "consumes its messages and drops them",
					"For a queue, start and stop the listener's container on the leadership events, as in the manual's recipe (docs/leader.md). If every instance gets each message, test Leadership.isLeader() in the method.");
		}
		if (REQUEST_MAPPINGS.stream().anyMatch(annotations::isPresent)) {
			throw refusal(job, "answers its requests as successful without running it",
					"If only the leader may serve them, test Leadership.isLeader() in the method and return an error.");
		}
		if (annotations.isPresent(GossipHandler.class)) {
			throw refusal(job, "accepts its messages and drops them",
					"Send them to Leadership.getLeader(), or test Leadership.isLeader() in the method.");
		}
	}

	private static boolean implementsMessageListener(Method method) {
		return method.getName().equals("onMessage")
				&& ClassUtils.getAllInterfacesForClassAsSet(method.getDeclaringClass())
					.stream()
					.anyMatch((type) -> type.getName()
						.matches("(jakarta|org\\.springframework|io\\.awspring)\\..*MessageListener"));
	}

	private static GossipConfigurationException refusal(String job, String loss, String fix) {
		return new GossipConfigurationException("leader.enabled",
				"The method %s is @LeaderOnly, so a follower %s.".formatted(job, loss),
				"Remove the annotation, and move any @Scheduled to a @LeaderOnly method of its own. " + fix);
	}

}
