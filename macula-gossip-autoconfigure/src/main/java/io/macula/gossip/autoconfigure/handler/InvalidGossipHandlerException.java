package io.macula.gossip.autoconfigure.handler;

/**
 * A method that is marked as a handler of messages cannot be one.
 */
@SuppressWarnings("serial")
public class InvalidGossipHandlerException extends RuntimeException {

	private final String remedy;

	InvalidGossipHandlerException(String problem, String remedy) {
		super(problem);
		this.remedy = remedy;
	}

	public String getRemedy() {
		return this.remedy;
	}

}
