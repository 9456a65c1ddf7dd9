package io.macula.gossip.routing;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.macula.gossip.ServiceMetadata;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this instance gets requests through service discovery. Out of rotation,
 * its port is published under another key, which callers ignore. The node stays ready, so
 * it still calls others and can be the leader. It does not need Spring Cloud.
 * Thread-safe.
 */
public final class Rotation {

	private static final Log logger = LogFactory.getLog(Rotation.class);

	private static final Map<String, String> INACTIVE_KEYS = Map.of(ServiceMetadata.HTTP_PORT,
			ServiceMetadata.HTTP_INACTIVE_PORT, ServiceMetadata.GRPC_PORT, ServiceMetadata.GRPC_INACTIVE_PORT);

	private final Set<Reason> reasons = ConcurrentHashMap.newKeySet();

	private final Runnable publish;

	/**
	 * Create a rotation.
	 * @param reasons why the instance starts out of rotation
	 * @param publish publishes the node's metadata again
	 */
	public Rotation(Set<Reason> reasons, Runnable publish) {
		this.reasons.addAll(reasons);
		this.publish = publish;
	}

	/**
	 * Add or remove a reason to be out of rotation.
	 */
	public void set(Reason reason, boolean applies) {
		if (applies ? this.reasons.add(reason) : this.reasons.remove(reason)) {
			this.publish.run();
			String why = describe();
			logger.info((why != null) ? "This instance is out of rotation, because " + why
					: "This instance is in rotation");
		}
	}

	public boolean has(Reason reason) {
		return this.reasons.contains(reason);
	}

	/**
	 * Return why the instance is out of rotation, or {@code null} if it is not.
	 */
	public @Nullable String describe() {
		String text = this.reasons.stream().sorted().map((reason) -> reason.text).collect(Collectors.joining(" and "));
		return text.isEmpty() ? null : text;
	}

	/**
	 * Return the metadata to publish.
	 */
	public Map<String, String> filter(Map<String, String> metadata) {
		if (this.reasons.isEmpty()) {
			return metadata;
		}
		Map<String, String> filtered = new HashMap<>(metadata);
		INACTIVE_KEYS.forEach((active, inactive) -> Optional.ofNullable(filtered.remove(active))
			.ifPresent((port) -> filtered.put(inactive, port)));
		return Map.copyOf(filtered);
	}

	/**
	 * Return whether a node's metadata says that it is out of rotation.
	 */
	public static boolean isOut(Map<String, String> metadata) {
		return INACTIVE_KEYS.entrySet()
			.stream()
			.anyMatch((keys) -> metadata.containsKey(keys.getValue()) && !metadata.containsKey(keys.getKey()));
	}

	/**
	 * Why an instance gets no requests.
	 */
	public enum Reason {

		/**
		 * Registration is turned off, or it was deregistered.
		 */
		UNREGISTERED("it is not registered"),

		/**
		 * Its status was set through the service registry.
		 */
		OUT_OF_SERVICE("its status was set"),

		/**
		 * It was paused through Actuator.
		 */
		PAUSED("it is paused"),

		/**
		 * Its health group has not reported that it is up.
		 */
		UNHEALTHY("its health group is not up");

		private final String text;

		Reason(String text) {
			this.text = text;
		}

	}

}
