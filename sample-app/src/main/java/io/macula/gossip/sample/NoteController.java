package io.macula.gossip.sample;

import java.util.List;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventPublisher;

import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * A cluster event: a note that is published on one instance reaches the listener on every
 * instance.
 */
@RestController
class NoteController {

	private final ClusterEventPublisher events;

	private final RecentItems<ReceivedNote> notes = new RecentItems<>();

	NoteController(ClusterEventPublisher events) {
		this.events = events;
	}

	// JSON only, so that a form on another site cannot send the request
	@PostMapping(path = "/cluster/notes", consumes = MediaType.APPLICATION_JSON_VALUE)
	@ResponseStatus(HttpStatus.ACCEPTED)
	void send(@RequestBody Note note) {
		this.events.publish(note);
	}

	// A listener that does not need the sender can take the Note itself
	@EventListener
	void receive(ClusterEventEnvelope<Note> envelope) {
		this.notes.add(new ReceivedNote(String.valueOf(envelope.getSender()), envelope.getPayload().text()));
	}

	@GetMapping("/cluster/notes")
	List<ReceivedNote> notes() {
		return this.notes.toList();
	}

	@ClusterEvent("sample.note")
	record Note(String text) {

		Note {
			Assert.isTrue(StringUtils.hasText(text) && text.length() <= 200, "A note must have 1 to 200 characters");
		}

	}

	record ReceivedNote(String sender, String text) {

	}

}
