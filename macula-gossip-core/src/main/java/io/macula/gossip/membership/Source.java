package io.macula.gossip.membership;

import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.NodeName;

/**
 * The table entries that count against the quota of one address, from which they were
 * discovered.
 */
final class Source {

	int names;

	/**
	 * When the latest name was added.
	 */
	long lastNameAt;

	/**
	 * The entries that may be evicted for another name from this address, least recently
	 * seen first.
	 */
	final Map<NodeName, MemberEntry> idle = new LinkedHashMap<>(16, 0.75f, true);

}
