package io.macula.gossip.compatibility;

import java.time.Duration;
import java.time.Instant;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.NodeName;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application that responds to calls from other nodes. A request to {@code /call}
 * makes it call another node.
 */
@SpringBootApplication
@RestController
public class QuoteApplication {

	private final GossipClusterService cluster;

	QuoteApplication(GossipClusterService cluster) {
		this.cluster = cluster;
	}

	/**
	 * Start the application.
	 * @param arguments the command line
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(QuoteApplication.class, arguments);
	}

	@GossipHandler("quotes")
	Quote quote(Quote request) {
		return new Quote(request.item(), request.at().plusSeconds(1), SpringBootVersion.getVersion());
	}

	@GetMapping("/call")
	String call(@RequestParam String node) {
		Quote request = new Quote("apples", Instant.EPOCH, "");
		return String.valueOf(this.cluster.getMessenger()
			.call(NodeName.of(node), "quotes", request, Quote.class, Duration.ofMinutes(1))
			.join());
	}

	record Quote(String item, Instant at, String springBoot) {

	}

}
