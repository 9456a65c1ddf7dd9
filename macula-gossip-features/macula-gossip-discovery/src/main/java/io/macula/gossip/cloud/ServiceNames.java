package io.macula.gossip.cloud;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.macula.gossip.GossipNode;

/**
 * Matches service names with application names.
 */
public final class ServiceNames {

	private ServiceNames() {
	}

	/**
	 * A service id is the host of a URI, which cannot have a space.
	 */
	static String toServiceId(String application) {
		return application.replace(' ', '-');
	}

	public static String key(String name) {
		return toServiceId(name).toLowerCase(Locale.ROOT);
	}

	/**
	 * Return the key of the application that a name stands for. Consul registers
	 * {@code order_service} as {@code order-service}, so the two match unless an
	 * application has the exact name, ready or not.
	 */
	public static String resolve(String name, List<GossipNode> nodes) {
		String exact = key(name);
		List<String> similar = nodes.stream()
			.flatMap((node) -> Stream.ofNullable(node.application()))
			.filter((application) -> match(application, name))
			.map(ServiceNames::key)
			.sorted()
			.toList();
		return (similar.isEmpty() || similar.contains(exact)) ? exact : similar.get(0);
	}

	public static boolean match(String application, String name) {
		return key(application).replace('_', '-').equals(key(name).replace('_', '-'));
	}

}
