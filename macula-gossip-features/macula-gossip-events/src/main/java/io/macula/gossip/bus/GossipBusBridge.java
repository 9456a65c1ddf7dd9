package io.macula.gossip.bus;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.receive.Receiver;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.json.Derived;
import io.macula.gossip.json.jackson3.ExactValues;
import io.macula.gossip.json.jackson3.JsonReader;
import io.macula.gossip.json.jackson3.NamingModule;
import io.macula.gossip.support.conversion.CheckingConverter;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.impl.StdSubtypeResolver;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.core.env.Environment;

/**
 * Carries the events of Spring Cloud Bus to every trusted node. Acknowledgements are
 * neither sent nor read, because reading one loads the class that it names.
 */
public final class GossipBusBridge implements BusBridge, Receiver, SmartInitializingSingleton {

	private static final Log logger = LogFactory.getLog(GossipBusBridge.class);

	private static final Map<Class<?>, String> OPT_IN = Map.of(EnvironmentChangeRemoteApplicationEvent.class,
			"spring.cloud.bus.env.enabled", ShutdownRemoteApplicationEvent.class, "spring.cloud.bus.shutdown.enabled");

	private final Broadcast broadcast;

	private final Supplier<Json> json;

	private final Supplier<Consumer<RemoteApplicationEvent>> consumer;

	private final Environment environment;

	/**
	 * Create a bridge whose mapper need not exist yet.
	 * @param broadcast the channel
	 * @param mapper returns the application's mapper, the same each time
	 * @param types the application's own event types
	 * @param consumer returns what takes the events of other nodes
	 * @param environment enables remote environment changes and shutdown
	 */
	public GossipBusBridge(Broadcast broadcast, Supplier<JsonMapper> mapper, Collection<Class<?>> types,
			Supplier<Consumer<RemoteApplicationEvent>> consumer, Environment environment) {
		this.broadcast = broadcast;
		this.json = new Derived<>(mapper, () -> Json.of(mapper.get(), types));
		this.consumer = consumer;
		this.environment = environment;
	}

	/**
	 * Return the application's event types together with those of the bus itself.
	 */
	public static Set<Class<?>> acceptedTypes(Collection<Class<?>> types) {
		Set<Class<?>> accepted = new LinkedHashSet<>(types);
		accepted.add(RefreshRemoteApplicationEvent.class);
		accepted.addAll(OPT_IN.keySet());
		accepted.removeIf(AckRemoteApplicationEvent.class::isAssignableFrom);
		return accepted;
	}

	@Override
	public void afterSingletonsInstantiated() {
		// A mapper that cannot be copied fails at start-up
		this.json.get();
		this.broadcast.open(this);
	}

	@Override
	public void send(RemoteApplicationEvent event) {
		if (event instanceof AckRemoteApplicationEvent) {
			return;
		}
		String name = event.getClass().getSimpleName();
		byte[] json = this.json.get().mapper().writeValueAsBytes(event);
		this.json.get().types().check(event.getClass());
		Item item = new Item(name, json);
		this.broadcast.checkSize(item);
		this.broadcast.order().send(item, () -> send(item), (release) -> {
			// Nobody waits for a bus event
		}, () -> false);
	}

	private void send(Item item) {
		this.broadcast.send(item, Audience.ALL)
			.thenAccept((receipt) -> receipt.unreachable()
				.forEach((node) -> this.broadcast.statistics()
					.warn("unreachable", node.value(),
							"The bus event %s did not reach %s: its link is lost or overloaded, or it does not run the bus."
								.formatted(item.name(), node))));
	}

	@Override
	public void received(NodeName sender, Item item) {
		this.broadcast.order().await(sender, item);
		RemoteApplicationEvent event = read(sender, item);
		if (event != null && isAllowed(sender, event)) {
			this.consumer.get().accept(event);
		}
	}

	@Override
	public void missed(NodeName sender, long count) {
		logger.warn("Missed %d bus events from %s. If one was a refresh, refresh this node.".formatted(count, sender));
	}

	@Override
	public void mayHaveMissed(NodeName sender) {
		logger.info("This node may have missed bus events from %s. If one was a refresh, refresh this node."
			.formatted(sender));
	}

	private @Nullable RemoteApplicationEvent read(NodeName sender, Item item) {
		String name = LogText.sanitize(item.name());
		try {
			return this.json.get()
				.reader()
				.read((mapper) -> mapper.readValue(item.payload(), RemoteApplicationEvent.class));
		}
		catch (InvalidTypeIdException ex) {
			this.broadcast.statistics()
				.discarded(Statistics.Result.UNKNOWN, name,
						"Ignoring bus events of type '%s', first from %s. To receive them, add the type's package to @RemoteApplicationEventScan."
							.formatted(name, sender));
		}
		catch (JacksonException ex) {
			this.broadcast.statistics()
				.discarded(Statistics.Result.UNREADABLE, name,
						"Ignoring unreadable bus events of type '%s', first from %s: %s".formatted(name, sender,
								LogText.sanitize(ex.getMessage())));
		}
		return null;
	}

	private boolean isAllowed(NodeName sender, RemoteApplicationEvent event) {
		for (Map.Entry<Class<?>, String> guarded : OPT_IN.entrySet()) {
			String property = guarded.getValue();
			if (guarded.getKey().isInstance(event) && (this.broadcast.isOpenCluster()
					|| !this.environment.getProperty(property, Boolean.class, false))) {
				this.broadcast.statistics()
					.discarded(Statistics.Result.REFUSED, property,
							"Refused a %s from %s. To accept it, set %s=true and macula.gossip.secret."
								.formatted(guarded.getKey().getSimpleName(), sender, property));
				return false;
			}
		}
		return true;
	}

	private record Json(JsonMapper mapper, JsonReader reader, CheckingConverter types) {

		static Json of(JsonMapper applicationMapper, Collection<Class<?>> types) {
			// The application's mapper may know more subtypes, and it shares them with
			// its copies
			JsonMapper mapper = ExactValues.of(applicationMapper)
				.addModule(new NamingModule())
				.subtypeResolver(new StdSubtypeResolver())
				.registerSubtypes(acceptedTypes(types))
				.deactivateDefaultTyping()
				.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
						DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
				.build();
			JsonReader reader = JsonReader.forSpringEvents(mapper);
			return new Json(mapper, reader, reader.newCheck());
		}

	}

}
