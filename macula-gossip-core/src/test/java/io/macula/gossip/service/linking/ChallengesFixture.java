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
 * Base class for tests of {@link PendingChallenges}. It opens two channels on the
 * loopback interface: one sends challenges, and the other responds.
 */
abstract class ChallengesFixture {

	static final NodeName NODE = NodeName.of("orders@127.0.0.1");

	static final byte[] ANNOUNCEMENT = { 1 };

	static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	/**
	 * The nine keys of a node with three secrets and three cookies: one key for each
	 * combination.
	 */
	static final List<Secret> KEYS = IntStream.range(0, 9).mapToObj((i) -> ChallengeFormat.key("", "" + i)).toList();

	static final RateLimitedLog WARNINGS = new RateLimitedLog(new NoOpLog(), System::nanoTime);

	final int port = Loopback.freePort();

	final ChallengeFormat format = new ChallengeFormat(KEYS);

	final GroupChannel challenger = open();

	final GroupChannel responder = open();

	final PendingChallenges challenges = new PendingChallenges(new ChallengeFormat(KEYS.subList(0, 2)), this.challenger,
			this.port, new OwnedThreads(Thread::new).timer("test-ask"), WARNINGS);

	private final List<PendingChallenges> retrying = new CopyOnWriteArrayList<>(List.of(this.challenges));

	final AtomicLong now = new AtomicLong();

	final BlockingQueue<String> outcome = new LinkedBlockingQueue<>();

	final PendingChallenges.Callback callback = recordingCallback(this.challenges);

	final BlockingQueue<InetSocketAddress> announcements = new LinkedBlockingQueue<>();

	final BlockingQueue<Received> receivedChallenges = new LinkedBlockingQueue<>();

	final BlockingQueue<Received> receivedResponses = new LinkedBlockingQueue<>();

	volatile Set<Arrival> respondingRoutes = EnumSet.allOf(Arrival.class);

	final List<Thread> threads = List.of(new Thread(() -> receive(this.responder), "asked"),
			new Thread(() -> receive(this.challenger), "asking"));

	@BeforeEach
	void startReceiving() {
		List.of(this.challenger, this.responder).forEach((channel) -> {
			channel.poll();
			channel.activate();
		});
		this.threads.forEach(Thread::start);
	}

	@AfterEach
	void close() throws Exception {
		this.challenges.close();
		this.challenger.close();
		this.responder.close();
		for (Thread thread : this.threads) {
			thread.join();
		}
	}

	PendingChallenges challengesWithTestClock() {
		return challengesWithTestClock(Duration.ofMillis(100));
	}

	PendingChallenges challengesWithTestClock(Duration attemptTimeout) {
		return challengesWithTestClock(KEYS.subList(0, 2), attemptTimeout);
	}

	PendingChallenges challengesWithTestClock(List<Secret> keys, Duration attemptTimeout) {
		PendingChallenges challenges = new PendingChallenges(new ChallengeFormat(keys), this.challenger, this.port,
				new OwnedThreads(Thread::new).timer("test-ask"), WARNINGS, attemptTimeout, this.now::get);
		this.retrying.add(challenges);
		return challenges;
	}

	PendingChallenges.Callback recordingCallback(PendingChallenges challenges) {
		return new PendingChallenges.Callback() {

			@Override
			public void responded(Decoded.Response response, InetAddress source) {
				challenges.complete(response);
				ChallengesFixture.this.outcome
					.add(response.node() + " at " + source.getHostAddress() + " port " + response.port());
			}

			@Override
			public void timedOut() {
				ChallengesFixture.this.outcome.add("silent");
			}

		};
	}

	/**
	 * Send an announcement from the responder's channel, and return the address from
	 * which the announcement arrived.
	 */
	InetSocketAddress announce() throws Exception {
		this.responder.interfaces().get(0).send(ANNOUNCEMENT);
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
				if (channel == this.challenger) {
					this.retrying.forEach(PendingChallenges::retrySome);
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
		if (channel == this.challenger && decoded instanceof Decoded.Response response) {
			this.receivedResponses.add(received);
			this.challenges.responseReceived(response, source.getAddress());
		}
		else if (channel == this.challenger && Arrays.equals(datagram, ANNOUNCEMENT)) {
			this.announcements.add(source);
		}
		// Both channels share the port, so the OS may deliver a unicast challenge to
		// either channel. Accept it on both.
		else if ((channel == this.responder || arrival == Arrival.UNICAST)
				&& decoded instanceof Decoded.Challenge challenge) {
			this.receivedChallenges.add(received);
			if (challenge.node().equals(NODE) && this.respondingRoutes.contains(arrival)) {
				respond(channel, challenge, source);
			}
		}
	}

	private void respond(GroupChannel channel, Decoded.Challenge challenge, InetSocketAddress source) {
		try {
			channel.reply(source, this.format.response(challenge, 4711, 17, false));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	record Received(@Nullable Decoded decoded, InetSocketAddress source, Arrival arrival) {

	}

}
