package io.macula.gossip.sample;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.EventTarget;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Sends the page's notes as cluster events.
 */
@RestController
class NoteController {

	private final ClusterEventPublisher events;

	NoteController(ClusterEventPublisher events) {
		this.events = events;
	}

	@PostMapping(path = "/cluster/notes", consumes = MediaType.APPLICATION_JSON_VALUE)
	CompletableFuture<Outcome> send(@RequestBody Note note) {
		return this.events.publish(note, EventTarget.all())
			.thenApply((result) -> new Outcome(result.delivered().size(),
					result.unreachable().stream().map(NodeName::value).toList()));
	}

	/**
	 * What became of a note on the other nodes.
	 *
	 * @param delivered how many received it
	 * @param unreachable the names of those that did not
	 */
	record Outcome(int delivered, List<String> unreachable) {
	}

}
