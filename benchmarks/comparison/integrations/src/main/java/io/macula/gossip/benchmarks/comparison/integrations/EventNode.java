package io.macula.gossip.benchmarks.comparison.integrations;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.topic.ITopic;
import io.lettuce.core.RedisClient;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/**
 * Publishes or receives events of 256 bytes of JSON. Every system serializes the same
 * record with Jackson, and is paced by the same acknowledgements, which travel outside
 * it.
 */
@EnableAutoConfiguration
public class EventNode {

	private static final int RECEIVERS = 4;

	private static final int ACKNOWLEDGE_EVERY = 1000;

	/**
	 * How many acknowledgements the publisher may be ahead of a receiver.
	 */
	private static final int WINDOW = 4;

	private static final String PADDING = "x".repeat(204);

	private final List<Long> latencies = new ArrayList<>();

	private final DatagramSocket acknowledgements;

	private final Place place;

	private long received;

	EventNode(Environment environment) throws SocketException {
		this.place = Place.of(environment.getRequiredProperty("place", String[].class));
		this.acknowledgements = new DatagramSocket(this.place.port(), InetAddress.getLoopbackAddress());
		this.acknowledgements.setSoTimeout(60_000);
	}

	/**
	 * Run a node. Number 0 publishes.
	 * @param args see {@link Place}, followed by {@code ours}, {@code redis} or
	 * {@code hazelcast}; the first two are encrypted with the suffix {@code -tls}
	 * @throws IOException if a receiver does not acknowledge its events
	 */
	public static void main(String[] args) throws IOException {
		ApplicationContext context = Applications.start(EventNode.class, "place=" + args[0] + "," + args[1],
				"macula.gossip.enabled=" + args[2].startsWith("ours"), "macula.gossip.environment=cluster-" + args[1],
				"macula.gossip.distribution.encryption=" + (args[2].equals("ours-tls") ? "required" : "off"));
		EventNode node = context.getBean(EventNode.class);
		Consumer<Tick> publisher = switch (args[2]) {
			case "ours", "ours-tls" -> node.ours(context);
			case "redis" -> node.redis(context.getBean(JsonMapper.class), "redis://127.0.0.1");
			case "redis-tls" -> node.redis(context.getBean(JsonMapper.class), "rediss://127.0.0.1?verifyPeer=NONE");
			default -> node.hazelcast(context.getBean(JsonMapper.class));
		};
		NodeProgram.say("ready");
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			String[] words = line.split(" ");
			NodeProgram.say(words[0] + " " + switch (words[0]) {
				case "rate" -> node.rate(publisher, Integer.parseInt(words[1]));
				case "pace" -> node.pace(publisher, Integer.parseInt(words[1]));
				case "one" -> one(publisher);
				case "latencies" -> node.latencies();
				default -> NodeProgram.usedHeap();
			});
		}
		System.exit(0);
	}

	private Consumer<Tick> ours(ApplicationContext context) {
		GossipClusterService cluster = context.getBean(GossipClusterService.class);
		while (cluster.getTrustedNodes().size() <= RECEIVERS) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
		}
		return context.getBean(ClusterEventPublisher.class)::publish;
	}

	private Consumer<Tick> redis(JsonMapper json, String uri) {
		byte[] topic = "ticks".getBytes(StandardCharsets.UTF_8);
		StatefulRedisPubSubConnection<byte[], byte[]> redis = RedisClient.create(uri)
			.connectPubSub(ByteArrayCodec.INSTANCE);
		if (isReceiver()) {
			redis.addListener(new RedisPubSubAdapter<>() {

				@Override
				public void message(byte[] channel, byte[] message) {
					received(json.readValue(message, Tick.class));
				}

			});
			redis.sync().subscribe(topic);
		}
		return (tick) -> redis.async().publish(topic, json.writeValueAsBytes(tick));
	}

	private Consumer<Tick> hazelcast(JsonMapper json) {
		HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Applications.hazelcastWithMulticast());
		while (hazelcast.getCluster().getMembers().size() <= RECEIVERS) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
		}
		ITopic<byte[]> topic = hazelcast.getTopic("ticks");
		if (isReceiver()) {
			topic.addMessageListener((message) -> received(json.readValue(message.getMessageObject(), Tick.class)));
		}
		return (tick) -> topic.publishAsync(json.writeValueAsBytes(tick));
	}

	private boolean isReceiver() {
		return this.place.index() != 0;
	}

	@EventListener
	void on(Tick tick) {
		if (isReceiver()) {
			received(tick);
		}
	}

	private synchronized void received(Tick tick) {
		if (tick.timed()) {
			this.latencies.add(System.nanoTime() - tick.sentAt());
		}
		if (++this.received % ACKNOWLEDGE_EVERY == 0) {
			try {
				this.acknowledgements.send(new DatagramPacket(new byte[] { (byte) this.place.index() }, 1,
						InetAddress.getLoopbackAddress(), this.place.port() - this.place.index()));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
	}

	/**
	 * Return the latencies since the last call.
	 */
	private synchronized String latencies() {
		String all = this.latencies.stream().map(String::valueOf).collect(Collectors.joining(","));
		this.latencies.clear();
		return all;
	}

	/**
	 * Publish as fast as the receivers handle the events, and return the events per
	 * second.
	 */
	private double rate(Consumer<Tick> publisher, int count) throws IOException {
		int[] acknowledged = new int[RECEIVERS];
		long begun = System.nanoTime();
		for (int round = 0; round < count / ACKNOWLEDGE_EVERY; round++) {
			awaitAcknowledgements(acknowledged, round - WINDOW + 1);
			for (int i = 0; i < ACKNOWLEDGE_EVERY; i++) {
				publisher.accept(new Tick(System.nanoTime(), false, PADDING));
			}
		}
		awaitAcknowledgements(acknowledged, count / ACKNOWLEDGE_EVERY);
		return count * 1e9 / (System.nanoTime() - begun);
	}

	/**
	 * Publish timed events with pauses of 2 ms.
	 */
	private int pace(Consumer<Tick> publisher, int count) throws IOException {
		for (int i = 0; i < count; i++) {
			publisher.accept(new Tick(System.nanoTime(), true, PADDING));
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
		}
		awaitAcknowledgements(new int[RECEIVERS], count / ACKNOWLEDGE_EVERY);
		return count;
	}

	/**
	 * Publish one timed event. It is not acknowledged, so wait for a second.
	 */
	private static int one(Consumer<Tick> publisher) {
		publisher.accept(new Tick(System.nanoTime(), true, PADDING));
		LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
		return 1;
	}

	private void awaitAcknowledgements(int[] acknowledged, int wanted) throws IOException {
		DatagramPacket packet = new DatagramPacket(new byte[1], 1);
		while (IntStream.of(acknowledged).anyMatch((count) -> count < wanted)) {
			this.acknowledgements.receive(packet);
			acknowledged[packet.getData()[0] - 1]++;
		}
	}

	/**
	 * The event.
	 *
	 * @param sentAt when it was published, by the machine's monotonic clock
	 * @param timed whether its latency counts
	 * @param padding fills its JSON to 256 bytes
	 */
	@ClusterEvent("tick")
	public record Tick(long sentAt, boolean timed, String padding) {
	}

}
