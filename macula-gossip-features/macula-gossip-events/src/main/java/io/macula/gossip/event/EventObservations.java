package io.macula.gossip.event;

import java.util.Map;
import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;

/**
 * Observes published and received events. With Micrometer Tracing, the trace context
 * travels in the event's headers.
 */
final class EventObservations {

	private final Supplier<ObservationRegistry> registry;

	EventObservations(Supplier<ObservationRegistry> registry) {
		this.registry = registry;
	}

	/**
	 * Start to observe a publication, which adds the trace context to the headers.
	 */
	Observation publishing(String event, Map<String, String> headers) {
		return start("macula.gossip.event.publish", event, () -> {
			SenderContext<Map<String, String>> context = new SenderContext<>(
					(carrier, key, value) -> headers.put(key, value), Kind.PRODUCER);
			context.setCarrier(headers);
			return context;
		});
	}

	Observation receiving(String event, Map<String, String> headers, NodeName sender) {
		return start("macula.gossip.event.receive", event, () -> {
			ReceiverContext<Map<String, String>> context = new ReceiverContext<>(Map::get, Kind.CONSUMER);
			context.setCarrier(headers);
			return context;
		}).highCardinalityKeyValue("node", sender.value());
	}

	/**
	 * Return an action that continues the current trace on another thread.
	 */
	Runnable inCurrentScope(Runnable action) {
		Observation current = this.registry.get().getCurrentObservation();
		return (current != null) ? () -> current.scoped(action) : action;
	}

	static void run(Observation observation, Runnable action) {
		if (observation == Observation.NOOP) {
			action.run();
			return;
		}
		try (Observation.Scope scope = observation.openScope()) {
			action.run();
		}
		catch (RuntimeException | Error ex) {
			observation.error(ex);
			throw ex;
		}
		finally {
			observation.stop();
		}
	}

	private Observation start(String name, String event, Supplier<Observation.Context> context) {
		ObservationRegistry registry = this.registry.get();
		if (registry == ObservationRegistry.NOOP) {
			return Observation.NOOP;
		}
		return Observation.createNotStarted(name, context, registry)
			.contextualName(name + " " + event)
			.lowCardinalityKeyValue("event", event)
			.start();
	}

}
