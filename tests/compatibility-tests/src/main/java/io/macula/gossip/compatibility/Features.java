package io.macula.gossip.compatibility;

import java.util.UUID;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * HTTP endpoints that use cluster events and cache eviction. The bean exists only if a
 * test sets {@code macula.gossip.cache.names}.
 */
@RestController
@EnableCaching
@ConditionalOnProperty("macula.gossip.cache.names")
public class Features {

	private final ClusterEventPublisher events;

	private volatile String received = "";

	Features(ClusterEventPublisher events) {
		this.events = events;
	}

	@GetMapping("/publish")
	String publish(@RequestParam String text) {
		return this.events.publish(new Note(text)).join().toString();
	}

	@EventListener
	void on(Note note) {
		this.received = note.noteText();
	}

	@GetMapping("/received")
	String received() {
		return this.received;
	}

	@GetMapping("/fill")
	@Cacheable(cacheNames = "prices", key = "'ACME'")
	public String fill() {
		return UUID.randomUUID().toString();
	}

	@GetMapping("/evict")
	@CacheEvict(cacheNames = "prices", key = "'ACME'")
	public void evict() {
	}

	@ClusterEvent("note")
	record Note(String noteText) {
	}

}
