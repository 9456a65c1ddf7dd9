package io.macula.gossip.sample;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.GossipClusterService;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Serves the interactive parts of the page. The members are shown by the starter's
 * dashboard.
 */
@RestController
@RequestMapping("/cluster")
class PageController {

	private final GossipClusterService cluster;

	private final EventStreams streams;

	private final ViewExchange views;

	PageController(GossipClusterService cluster, EventStreams streams, ViewExchange views) {
		this.cluster = cluster;
		this.streams = streams;
		this.views = views;
	}

	@GetMapping("/views")
	CompletableFuture<ClusterViews> views() {
		return this.views.views();
	}

	@GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	SseEmitter events(@RequestHeader(name = "Last-Event-ID", defaultValue = "0") long lastEventId) throws IOException {
		return this.streams.open(lastEventId);
	}

	@PostMapping("/announcement")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void announce() {
		if (!this.cluster.isRunning()) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "This node is not part of the cluster");
		}
		this.cluster.broadcastNow();
	}

}
