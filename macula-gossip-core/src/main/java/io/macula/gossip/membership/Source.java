package io.macula.gossip.membership;

import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.NodeName;

/**
 * Counts the members that were discovered from one IP address. The node table limits that
 * number, so that one host cannot fill it with invented names. Only the owner of the
 * {@link Membership} uses it.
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
