package io.macula.gossip;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of a call to all instances of an application. Each instance that was called
 * is in exactly one of the two maps, unless it has stopped in order. The maps are
 * unmodifiable and sorted by node name.
 *
 * @param <T> the response type
 * @param responses the responses by node; {@code null} where the handler has returned
 * that
 * @param failures the reason for each node that gave no response
 * @see GossipClusterService#callAll(String, String, Object, Class)
 */
public record CallResults<T>(Map<NodeName, @Nullable T> responses, Map<NodeName, CallException> failures) {

	/**
	 * Create a result from copies of the maps.
	 */
	public CallResults {
		responses = Collections.<NodeName, @Nullable T>unmodifiableMap(new TreeMap<NodeName, @Nullable T>(responses));
		failures = Collections.unmodifiableMap(new TreeMap<>(failures));
	}

}
