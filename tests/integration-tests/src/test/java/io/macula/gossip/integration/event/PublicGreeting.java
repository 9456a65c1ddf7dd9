package io.macula.gossip.integration.event;

import org.springframework.cloud.bus.event.Destination;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;

/**
 * A bus event with the usual public constructors: one without arguments, and one that
 * takes the source.
 */
public class PublicGreeting extends RemoteApplicationEvent {

	private String text;

	public PublicGreeting() {
	}

	public PublicGreeting(Object source, String origin, Destination destination, String text) {
		super(source, origin, destination);
		this.text = text;
	}

	public String getText() {
		return this.text;
	}

}
