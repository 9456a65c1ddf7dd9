package io.macula.gossip.contract.input;

import io.macula.gossip.GossipHandler;
import io.macula.gossip.NodeMetadataEvent;
import io.macula.gossip.event.ClusterEvent;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.event.EventListener;

/**
 * An application that receives notes as calls and events. As a program, it prints the
 * size of each event.
 */
@EnableAutoConfiguration
public class Receiver {

	public static void main(String[] args) {
		SpringApplication.run(Receiver.class, args);
		System.out.println("> started receiver");
	}

	@GossipHandler("length")
	int length(Note note) {
		return note.text().length();
	}

	@GossipHandler("count")
	int count(Count count) {
		return count.value();
	}

	@GossipHandler("reject")
	void reject(Note note) {
		throw new IllegalStateException("Rejected", new IllegalArgumentException(note.text()));
	}

	@EventListener
	void received(Note note) {
		if (note.text().startsWith("bad")) {
			reject(note);
		}
		System.out.println("> note " + note.text().length());
	}

	@EventListener
	void changed(NodeMetadataEvent event) {
		Integer.parseInt(event.getNode().metadata().getOrDefault("weight", "1"));
	}

	@ClusterEvent("note")
	record Note(String text) {
	}

	record Count(int value) {
	}

}
