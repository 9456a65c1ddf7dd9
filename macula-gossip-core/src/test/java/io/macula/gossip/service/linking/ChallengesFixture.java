package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.announcement.Secret;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.multicast.GroupChannel;
import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.testing.Loopback;
import org.apache.commons.logging.impl.NoOpLog;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Two nodes on the loopback interface, one of which sends challenges.
 */
abstract class ChallengesFixture {

	static final NodeName NODE = NodeName.of("orders@127.0.0.1");

	static final byte[] ANNOUNCEMENT = { 1 };

	static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	/**
	 * Nine keys, as for every combination of three secrets and three cookies.
	 */
	static final List<Secret> KEYS = IntStream.range(0, 9).mapToObj((i) -> ChallengeFormat.key("", "" + i)).toList();

	static final RateLimitedLog WARNINGS = new RateLimitedLog(new NoOpLog(), System::nanoTime);

	final int port = Loopback.freePort();

	final ChallengeFormat format = new ChallengeFormat(KEYS);

	final GroupChannel asking = open();

	final GroupChannel asked = open();

	final PendingChallenges asks = new PendingChallenges(new ChallengeFormat(KEYS.subList(0, 2)), this.asking,
			this.port, new OwnedThreads(Thread::new).timer("test-ask"), WARNINGS);

	private final List<PendingChallenges> repeating = new CopyOnWriteArrayList<>(List.of(this.asks));

	final AtomicLong now = new AtomicLong();

	final BlockingQueue<String> outcome = new LinkedBlockingQueue<>();

	final PendingChallenges.Callback answer = settling(this.asks);

	final BlockingQueue<InetSocketAddress> announcements = new LinkedBlockingQueue<>();

	final BlockingQueue<Received> questions = new LinkedBlockingQueue<>();

	final BlockingQueue<Received> proofs = new LinkedBlockingQueue<>();

	volatile Set<Arrival> answered = EnumSet.allOf(Arrival.class);

	final List<Thread> threads = List.of(new Thread(() -> receive(this.asked), "asked"),
			new Thread(() -> receive(this.asking), "asking"));

	@BeforeEach
	void use() {
		List.of(this.asking, this.asked).forEach((channel) -> {
			channel.poll();
			channel.activate();
		});
		this.threads.forEach(Thread::start);
	}

	@AfterEach
	void close() throws Exception {
		this.asks.close();
		this.asking.close();
		this.asked.close();
		for (Thread thread : this.threads) {
			thread.join();
		}
	}

	PendingChallenges asksWithAClock() {
		return asksWithAClock(Duration.ofMillis(100));
	}

	PendingChallenges asksWithAClock(Duration eachTry) {
		return asksWithAClock(KEYS.subList(0, 2), eachTry);
	}

	PendingChallenges asksWithAClock(List<Secret> keys, Duration eachTry) {
		PendingChallenges asks = new PendingChallenges(new ChallengeFormat(keys), this.asking, this.port,
				new OwnedThreads(Thread::new).timer("test-ask"), WARNINGS, eachTry, this.now::get);
		this.repeating.add(asks);
		return asks;
	}

	PendingChallenges.Callback settling(PendingChallenges asks) {
		return new PendingChallenges.Callback() {

			@Override
			public void responded(Decoded.Response proof, InetAddress source) {
				asks.complete(proof);
				ChallengesFixture.this.outcome
					.add(proof.node() + " at " + source.getHostAddress() + " port " + proof.port());
			}

			@Override
			public void timedOut() {
				ChallengesFixture.this.outcome.add("silent");
			}

		};
	}

	/**
	 * Send an announcement from the challenged node and return its source address.
	 */
	InetSocketAddress announce() throws Exception {
		this.asked.interfaces().get(0).send(ANNOUNCEMENT);
		return this.announcements.take();
	}

	private GroupChannel open() {
		return GroupChannel.open(new InetSocketAddress("230.1.1.251", this.port), 0, Loopback.INTERFACES);
	}

	private void receive(GroupChannel channel) {
		try {
			while (true) {
				channel.receive(ByteBuffer.allocate(AnnouncementFormat.MAX_BYTES), Duration.ofMillis(100),
						(datagram, source, arrival, origin) -> received(channel,
								Arrays.copyOf(datagram.array(), datagram.position()), source, arrival));
				if (channel == this.asking) {
					this.repeating.forEach(PendingChallenges::retrySome);
				}
			}
		}
		catch (IOException ex) {
			// The channel is closed
		}
	}

	private void received(GroupChannel channel, byte[] datagram, InetSocketAddress source, Arrival arrival) {
		Decoded decoded = this.format.newDecoder().decode(datagram, datagram.length);
		Received received = new Received(decoded, source, arrival);
		if (channel == this.asking && decoded instanceof Decoded.Response proof) {
			this.proofs.add(received);
			this.asks.responseReceived(proof, source.getAddress());
		}
		else if (channel == this.asking && Arrays.equals(datagram, ANNOUNCEMENT)) {
			this.announcements.add(source);
		}
		// Both sockets share the port, so the OS may deliver a unicast to either one
		else if ((channel == this.asked || arrival == Arrival.UNICAST) && decoded instanceof Decoded.Challenge ask) {
			this.questions.add(received);
			if (ask.node().equals(NODE) && this.answered.contains(arrival)) {
				answer(channel, ask, source);
			}
		}
	}

	private void answer(GroupChannel channel, Decoded.Challenge ask, InetSocketAddress source) {
		try {
			channel.reply(source, this.format.response(ask, 4711, 17, false));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	record Received(@Nullable Decoded decoded, InetSocketAddress source, Arrival arrival) {

	}

}
