package io.macula.gossip.multicast;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.multicast.GroupChannel.Arrival;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link ReceiveSockets}.
 */
class ReceiveSocketsTests {

	private static final Duration TIMEOUT = Duration.ofMillis(100);

	private final List<String> received = new ArrayList<>();

	private DatagramChannel broken;

	private DatagramChannel healthy;

	private DatagramChannel sender;

	@BeforeEach
	void open() throws IOException {
		this.broken = socket();
		this.healthy = socket();
		this.sender = socket();
	}

	@AfterEach
	void close() throws IOException {
		this.broken.close();
		this.healthy.close();
		this.sender.close();
	}

	@Test
	void failingSocketShouldBeRetriedWithBackOffWhileOtherSocketsAreStillRead() throws IOException {
		AtomicInteger attempts = new AtomicInteger();
		try (ReceiveSockets sockets = new ReceiveSockets((source) -> Origin.OTHER, (channel, buffer) -> {
			if (channel == this.broken) {
				attempts.incrementAndGet();
				throw new IOException("it is broken");
			}
			return channel.receive(buffer);
		})) {
			sockets.add(this.broken, Arrival.GROUP, (source) -> true);
			sockets.add(this.healthy, Arrival.UNICAST, (source) -> true);
			List<IOException> failures = new ArrayList<>();
			send("to nobody", this.broken);
			awaitArrival(this.broken);
			long start = System.nanoTime();
			for (int i = 0; i < 100; i++) {
				send("hello " + i, this.healthy);
				while (this.received.size() <= i) {
					IOException failure = receive(sockets);
					if (failure != null) {
						failures.add(failure);
					}
				}
			}
			long maxAttempts = Duration.ofNanos(System.nanoTime() - start).toMillis() / 500 + 1;
			assertThat(this.received).hasSize(100).contains("hello 0", "hello 99");
			assertThat(attempts.get()).isBetween(1, (int) maxAttempts);
			assertThat(failures).isNotEmpty().allSatisfy((failure) -> assertThat(failure).hasMessage("it is broken"));
		}
	}

	@Test
	void whenSocketFailsOnceShouldReadItAgainAfterBackOff() throws IOException {
		AtomicInteger attempts = new AtomicInteger();
		try (ReceiveSockets sockets = new ReceiveSockets((source) -> Origin.OTHER, (channel, buffer) -> {
			if (attempts.getAndIncrement() == 0) {
				throw new IOException("the system had no memory");
			}
			return channel.receive(buffer);
		})) {
			sockets.add(this.broken, Arrival.GROUP, (source) -> true);
			send("hello", this.broken);
			long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
			while (this.received.isEmpty() && System.nanoTime() - deadline < 0) {
				receive(sockets);
			}
			assertThat(this.received).containsExactly("hello");
		}
	}

	@Test
	void whenOneSocketIsFloodedShouldStillReadTheOtherSockets() throws IOException {
		try (ReceiveSockets sockets = new ReceiveSockets((source) -> Origin.OTHER)) {
			sockets.add(this.broken, Arrival.GROUP, (source) -> true);
			for (int i = 0; i < 200; i++) {
				send("flood", this.broken);
			}
			sockets.add(this.healthy, Arrival.UNICAST, (source) -> true);
			send("hello", this.healthy);
			awaitArrival(this.healthy);
			receive(sockets);
			receive(sockets);
			assertThat(this.received).contains("hello");
		}
	}

	@Test
	void withAReadDelayShouldLetOnlyTheGroupsDatagramsWait() throws IOException {
		GroupChannel.Handler handler = mock();
		given(handler.readDelayNanos()).willReturn(Duration.ofHours(1).toNanos());
		try (ReceiveSockets sockets = new ReceiveSockets((source) -> Origin.OTHER)) {
			sockets.add(this.broken, Arrival.GROUP, (source) -> true);
			sockets.add(this.healthy, Arrival.UNICAST, (source) -> true);
			for (int round = 0; round < 2; round++) {
				for (DatagramChannel channel : List.of(this.broken, this.healthy)) {
					send("hello", channel);
					awaitArrival(channel);
				}
				sockets.receive(ByteBuffer.allocate(100), TIMEOUT, handler);
			}
			then(handler).should().received(any(), any(), eq(Arrival.GROUP), any());
			then(handler).should(times(2)).received(any(), any(), eq(Arrival.UNICAST), any());
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 100, 1400 })
	void shouldReportOverloadOnlyIfTheSocketReceiveBufferWasFull(int bytes) throws IOException {
		this.healthy.setOption(StandardSocketOptions.SO_RCVBUF, 128 * 1024);
		ByteBuffer buffer = ByteBuffer.allocate(1200);
		try (ReceiveSockets sockets = new ReceiveSockets((source) -> Origin.OTHER)) {
			sockets.add(this.healthy, Arrival.GROUP, (source) -> true);
			GroupChannel.Handler keepingUp = mock();
			for (int round = 0; round < 20; round++) {
				sendBurst(25, bytes);
				sockets.receive(buffer, TIMEOUT, keepingUp);
			}
			then(keepingUp).should(never()).overloaded();
			sendBurst(500, bytes);
			GroupChannel.Handler fallingBehind = mock();
			for (int round = 0; round < 8; round++) {
				sockets.receive(buffer, Duration.ofMillis(1), fallingBehind);
			}
			then(fallingBehind).should(atLeastOnce()).overloaded();
		}
	}

	private IOException receive(ReceiveSockets sockets) throws IOException {
		return sockets.receive(ByteBuffer.allocate(100), TIMEOUT, (datagram, source, arrival, origin) -> this.received
			.add(StandardCharsets.UTF_8.decode(datagram.flip()).toString()));
	}

	private void sendBurst(int count, int bytes) throws IOException {
		for (int i = 0; i < count; i++) {
			send("x".repeat(bytes), this.healthy);
		}
	}

	private void send(String text, DatagramChannel receiver) throws IOException {
		this.sender.send(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), receiver.getLocalAddress());
	}

	/**
	 * Even on loopback, a datagram can arrive after {@code send} has returned.
	 */
	private static void awaitArrival(DatagramChannel receiver) throws IOException {
		try (Selector selector = Selector.open()) {
			receiver.register(selector, SelectionKey.OP_READ);
			assertThat(selector.select(Duration.ofSeconds(30).toMillis())).as("sockets with a datagram").isOne();
		}
	}

	private static DatagramChannel socket() throws IOException {
		DatagramChannel channel = DatagramChannel.open();
		channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
		channel.configureBlocking(false);
		return channel;
	}

}
