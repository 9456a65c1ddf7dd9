package io.macula.gossip.benchmarks.comparison.integrations;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

import io.macula.gossip.beam.PhoenixListener;
import io.macula.gossip.beam.PhoenixPubSub;
import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/**
 * Receives the broadcasts of {@code phoenix.exs}, as its Elixir receiver does.
 */
@EnableAutoConfiguration
public class PhoenixNode {

	private final ObjectProvider<PhoenixPubSub> pubSub;

	private long received;

	PhoenixNode(ObjectProvider<PhoenixPubSub> pubSub) {
		this.pubSub = pubSub;
	}

	/**
	 * Run the application.
	 * @param args see {@link Place}
	 */
	public static void main(String[] args) {
		Applications.start(PhoenixNode.class, "macula.gossip.node-name=jvm@127.0.0.1",
				"macula.gossip.interfaces=127.0.0.1", "macula.gossip.distribution.cookie=comparison",
				"macula.gossip.distribution.epmd-port=" + Place.of(args).basePort(),
				"macula.gossip.phoenix.pubsub=MyApp.PubSub");
		NodeProgram.say("ready");
	}

	@PhoenixListener("ticks")
	void on(EventNode.Tick tick) {
		if (tick.timed()) {
			long latency = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - tick.sentAt();
			this.pubSub.getObject().broadcast("replies", latency);
		}
		else if (++this.received % 1000 == 0) {
			this.pubSub.getObject().broadcast("replies", 0);
		}
	}

}
