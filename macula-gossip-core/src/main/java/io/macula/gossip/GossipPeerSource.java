package io.macula.gossip;

import java.util.Collection;

/**
 * Source of peers: hosts that also receive each announcement by unicast, for networks
 * without multicast. The {@code macula.gossip.peers} property is one source, and each
 * bean of this type is another. An implementation might query DNS service records, call a
 * cloud provider's API or read a file.
 * <p>
 * A source is polled for each announcement on its own thread. If it throws, the previous
 * list is used. Names are resolved each time, subject to the JVM's DNS cache, and a name
 * that stops resolving keeps its last addresses. Behind a stateful firewall, list the
 * address that the peer answers from.
 */
@FunctionalInterface
public interface GossipPeerSource {

	/**
	 * Return the current peers. Called for each announcement, on a thread dedicated to
	 * lookups. Calls do not overlap, except that a call from before a service restart may
	 * still be running. This method may block, in which case the previous result is used
	 * in the meantime.
	 * @return host names or addresses in the format of {@code macula.gossip.peers}, each
	 * with an optional port that defaults to the cluster's port
	 * @throws Exception if the peers cannot currently be determined. The previous result
	 * is retained, and the exception's message is shown by the endpoint and by
	 * {@link GossipClusterService#explain}.
	 */
	Collection<String> getPeers() throws Exception;

	/**
	 * Return the name that identifies this source to operators. Called once, when the
	 * service starts. If this method throws an exception or returns a blank name, the
	 * class name is used.
	 * @return the name; by default the name of the class, or for a lambda, of the class
	 * that declares it
	 */
	default String getName() {
		String name = getClass().getSimpleName();
		int lambda = name.indexOf("$$Lambda");
		return (lambda < 0) ? name : "a lambda of " + name.substring(0, lambda);
	}

}
