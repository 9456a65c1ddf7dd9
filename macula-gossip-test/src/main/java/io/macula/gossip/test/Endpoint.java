package io.macula.gossip.test;

import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.etf.Term;

/**
 * One end of an in-memory link: an application's service or a simulated node.
 */
interface Endpoint {

	NodeName name();

	/**
	 * Return whether this endpoint accepts links and responds to probes.
	 */
	boolean isAlive();

	/**
	 * Return whether this endpoint accepts one of the other endpoint's cookies.
	 */
	boolean accepts(Endpoint other);

	/**
	 * Called on the network's thread when a link is established.
	 */
	void linkUp(Endpoint other);

	/**
	 * Called on the network's thread when a link is closed.
	 */
	void linkDown(Endpoint other, String reason);

	/**
	 * Receive a message.
	 * @param process the handler name
	 * @param message the message
	 * @return the response, if the message is a call
	 */
	CompletableFuture<Term> receive(String process, Message message);

}
