package io.macula.gossip.sample;

import java.time.Instant;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * An evicted cache: each instance has its own cache, and an eviction reaches all of them
 * because {@code macula.gossip.cache.names} lists it. In production, use a cache with a
 * TTL, such as Caffeine.
 */
@RestController
class PriceController {

	@Cacheable("prices")
	@GetMapping("/cluster/price")
	Price price() {
		// A real application would query its database here
		return new Price(4200, Instant.now());
	}

	// JSON only, so that a form on another site cannot send the request
	@CacheEvict("prices")
	@PostMapping(path = "/cluster/price/eviction", consumes = MediaType.APPLICATION_JSON_VALUE)
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void evict() {
		// A real application would update its database here
	}

	record Price(int cents, Instant loadedAt) {

	}

}
