package io.macula.gossip.autoconfigure.handler;

/**
 * Thrown when a {@code @GossipHandler} method is not a valid handler.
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
