package io.macula.gossip.benchmarks.comparison.discovery;

import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * An instance of the service {@code orders}.
 */
@EnableAutoConfiguration
@RestController
public class Orders {

	@PostMapping("/")
	String order() {
		return "ok";
	}

	// Precedes ACCEPTING_TRAFFIC, so measured times include publishing the readiness
	@EventListener(ApplicationReadyEvent.class)
	void ready() {
		NodeProgram.say("ready");
	}

	/**
	 * Run the instance.
	 * @param args see {@link Place}
	 */
	public static void main(String[] args) {
		SpringApplication.run(Orders.class, "--spring.application.name=orders",
				"--server.port=" + Place.of(args).port());
	}

}
