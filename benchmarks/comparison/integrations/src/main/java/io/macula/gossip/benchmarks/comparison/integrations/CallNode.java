package io.macula.gossip.benchmarks.comparison.integrations;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.NodeName;
import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.util.Assert;

/**
 * Calls another node that returns the record which it gets. Every system converts it with
 * Jackson, in both directions.
 */
@EnableAutoConfiguration
public class CallNode {

	private static final Duration TURN = Duration.ofMillis(500);

	private static final JsonMapper JSON = JsonMapper.shared();

	/**
	 * Run a node. Number 0 calls.
	 * @param args see {@link Place}, followed by {@code ours}, {@code hazelcast} or
	 * {@code socket}
	 * @throws Exception if a call fails
	 */
	public static void main(String[] args) throws Exception {
		Place place = Place.of(args);
		ApplicationContext context = Applications.start(CallNode.class,
				"macula.gossip.enabled=" + args[2].equals("ours"), "macula.gossip.environment=cluster-" + args[1]);
		Client client = switch (args[2]) {
			case "ours" -> ours(context.getBean(GossipClusterService.class));
			case "hazelcast" -> hazelcast();
			default -> socket(place);
		};
		NodeProgram.say("ready");
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			NodeProgram.say("call " + medianRoundTrip(client, Integer.parseInt(line.split(" ")[1])));
		}
		System.exit(0);
	}

	private static long medianRoundTrip(Client client, int lines) throws Exception {
		Order order = new Order("order-1",
				IntStream.range(0, lines).mapToObj((i) -> new Line("sku-" + i, i % 7, 199L * i)).toList());
		List<Long> times = new ArrayList<>();
		for (long end = System.nanoTime() + TURN.toNanos(); System.nanoTime() - end < 0;) {
			long begun = System.nanoTime();
			Order response = client.call(order);
			times.add(System.nanoTime() - begun);
			Assert.state(order.equals(response), "The response differs from the request");
		}
		Collections.sort(times);
		return times.get(times.size() / 2);
	}

	@GossipHandler("echo")
	Order echo(Order order) {
		return order;
	}

	private static Client ours(GossipClusterService cluster) {
		while (cluster.getConnected().isEmpty()) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
		}
		NodeName other = cluster.getConnected().iterator().next();
		return (order) -> Objects.requireNonNull(
				cluster.getMessenger().call(other, "echo", order, Order.class, Duration.ofSeconds(10)).get());
	}

	private static Client hazelcast() {
		HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Applications.hazelcastWithMulticast());
		while (hazelcast.getCluster().getMembers().size() < 2) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
		}
		Member other = hazelcast.getCluster()
			.getMembers()
			.stream()
			.filter((member) -> !member.localMember())
			.findAny()
			.orElseThrow();
		IExecutorService executor = hazelcast.getExecutorService("echo");
		return (order) -> JSON.readValue(executor.submitToMember(new Echo(JSON.writeValueAsBytes(order)), other).get(),
				Order.class);
	}

	/**
	 * Number 0 listens, so the other retries until it does.
	 */
	private static Client socket(Place place) throws IOException {
		InetAddress loopback = InetAddress.getLoopbackAddress();
		if (place.index() == 0) {
			try (ServerSocket server = new ServerSocket(place.port(), 1, loopback)) {
				Frames frames = new Frames(server.accept());
				return (order) -> {
					frames.write(JSON.writeValueAsBytes(order));
					return JSON.readValue(frames.read(), Order.class);
				};
			}
		}
		new Thread(() -> {
			while (true) {
				try (Socket socket = new Socket(loopback, place.port() - place.index())) {
					Frames frames = new Frames(socket);
					while (true) {
						frames.write(new Echo(frames.read()).call());
					}
				}
				catch (IOException ex) {
					LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
				}
			}
		}).start();
		return (order) -> order;
	}

	private interface Client {

		Order call(Order order) throws Exception;

	}

	private static final class Frames {

		private final DataInputStream input;

		private final DataOutputStream output;

		Frames(Socket socket) throws IOException {
			socket.setTcpNoDelay(true);
			this.input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
			this.output = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
		}

		void write(byte[] frame) throws IOException {
			this.output.writeInt(frame.length);
			this.output.write(frame);
			this.output.flush();
		}

		byte[] read() throws IOException {
			byte[] frame = new byte[this.input.readInt()];
			this.input.readFully(frame);
			return frame;
		}

	}

	private record Echo(byte[] json) implements Callable<byte[]>, Serializable {

		@Override
		public byte[] call() {
			return JSON.writeValueAsBytes(JSON.readValue(this.json, Order.class));
		}

	}

	/**
	 * The request and the response.
	 *
	 * @param id its name
	 * @param lines its content
	 */
	public record Order(String id, List<Line> lines) {

	}

	/**
	 * About 45 bytes of JSON.
	 *
	 * @param sku the article
	 * @param quantity how many
	 * @param cents their price
	 */
	public record Line(String sku, int quantity, long cents) {

	}

}
