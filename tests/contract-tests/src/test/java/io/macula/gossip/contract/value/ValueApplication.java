package io.macula.gossip.contract.value;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.NodeName;
import io.macula.gossip.contract.value.Route.End;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.EventTarget;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.event.EventListener;

/**
 * Sends every sample to a process that has another version of Spring Boot, as a message
 * and as an event. The compatibility tests start it, and send it that node's name and
 * application. It prints the samples that arrive neither as they were sent, nor as they
 * do on this node.
 */
@EnableAutoConfiguration
public class ValueApplication {

	private static final String REFUSED = "refused";

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

	private final List<Sample> samples = Sample.all();

	private final GossipClusterService cluster;

	private final ClusterEventPublisher events;

	ValueApplication(GossipClusterService cluster, ClusterEventPublisher events) {
		this.cluster = cluster;
		this.events = events;
		events.register(End.class);
		for (Sample sample : this.samples) {
			Class<?> type = sample.value().getClass();
			events.register(type);
			cluster.getMessenger().register(sample.name(), (message) -> ValueDump.of(message.body(type)));
		}
	}

	public static void main(String[] args) {
		ValueApplication application = SpringApplication.run(ValueApplication.class, args)
			.getBean(ValueApplication.class);
		System.out.println("> started " + application.cluster.getNodeName());
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
			.forEach((line) -> System.out.println("> = " + application.answer(line.split(" "))));
	}

	private int answer(String[] command) {
		if (command[0].equals("links")) {
			return this.cluster.getConnected().size();
		}
		this.samples.forEach((sample) -> compare(sample, NodeName.of(command[1]), EventTarget.application(command[2])));
		return this.samples.size();
	}

	private void compare(Sample sample, NodeName other, EventTarget application) {
		List<String> usual = List.of(ValueDump.of(sample.value()), asMessage(sample, this.cluster.getNodeName()));
		Stream.of(asMessage(sample, other), asEvent(sample, other, application))
			.distinct()
			.filter((result) -> !usual.contains(result))
			.forEach((result) -> System.out.println("> differs " + sample.name() + ": " + result));
	}

	private String asMessage(Sample sample, NodeName node) {
		try {
			return this.cluster.getMessenger().call(node, sample.name(), sample.value(), String.class, TIMEOUT).join();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof CallException failure
					&& failure.getReason() == CallException.Reason.REQUEST_UNREADABLE) {
				return REFUSED;
			}
			throw ex;
		}
		catch (IllegalArgumentException ex) {
			return REFUSED;
		}
	}

	private String asEvent(Sample sample, NodeName node, EventTarget application) {
		try {
			this.events.publish(sample.value(), application);
		}
		catch (IllegalArgumentException ex) {
			return REFUSED;
		}
		this.events.publish(new End(1), application);
		return this.cluster.getMessenger().call(node, "last-event", "", String.class, TIMEOUT).join();
	}

	@EventListener
	void received(ClusterEventEnvelope<?> event) {
		this.received.add(event.getPayload());
	}

	@GossipHandler("last-event")
	String lastEvent() throws InterruptedException {
		Object first = this.received.take();
		if (first instanceof End) {
			return REFUSED;
		}
		this.received.take();
		return ValueDump.of(first);
	}

}
