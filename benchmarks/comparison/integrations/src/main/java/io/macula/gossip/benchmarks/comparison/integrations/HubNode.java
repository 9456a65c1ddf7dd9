package io.macula.gossip.benchmarks.comparison.integrations;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.util.Assert;

/**
 * The application that is measured among {@link LightPeer simulated peers}.
 */
@EnableAutoConfiguration
public class HubNode {

	static final String NAME = "hub@127.0.0.1";

	/**
	 * Run the application.
	 * @param args see {@link Place}, followed by the mode of the {@link LightPeers}
	 * @throws IOException if standard input fails
	 */
	public static void main(String[] args) throws IOException {
		int port = Place.of(args).basePort();
		ApplicationContext context = Applications.start(HubNode.class, "macula.gossip.node-name=" + NAME,
				"macula.gossip.distribution.encryption=" + (args[2].equals("encrypted") ? "required" : "off"),
				"macula.gossip.interfaces=127.0.0.1", "macula.gossip.port=" + port,
				"macula.gossip.distribution.port=" + port, "macula.gossip.distribution.epmd-port=" + (port + 1));
		GossipClusterService cluster = context.getBean(GossipClusterService.class);
		NodeProgram.say("ready");
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			String[] words = line.split(" ");
			NodeProgram.say(words[0] + " " + switch (words[0]) {
				case "peers" -> awaitPeers(cluster, Integer.parseInt(words[1]));
				case "event" -> publish(context.getBean(ClusterEventPublisher.class), Integer.parseInt(words[1]));
				default -> NodeProgram.usedHeap();
			});
		}
		System.exit(0);
	}

	private static long awaitPeers(GossipClusterService cluster, int count) {
		while (cluster.getTrustedNodes().size() != count + 1) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
		}
		return System.nanoTime();
	}

	/**
	 * Return the nanoseconds until every peer has confirmed an event.
	 */
	private static long publish(ClusterEventPublisher publisher, int peers) {
		long begun = System.nanoTime();
		PublishResult result = publisher.publish(new EventNode.Tick(begun, false, "x".repeat(204))).join();
		Assert.state(result.delivered().size() == peers, () -> "Not every peer confirmed: " + result);
		return System.nanoTime() - begun;
	}

}
