package io.macula.gossip.integration.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Relay;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for link encryption between two applications that are configured with only a
 * secret. A proxy records or alters their traffic.
 */
class EavesdroppingIT {

	private static final String TEXT = "confidential".repeat(200);

	private final Cluster cluster = new Cluster();

	private final List<Relay> proxies = new CopyOnWriteArrayList<>();

	private final StringBuffer captured = new StringBuffer();

	private volatile UnaryOperator<byte[]> tamper = UnaryOperator.identity();

	@AfterEach
	void close() throws IOException {
		this.cluster.close();
		for (Relay proxy : this.proxies) {
			proxy.close();
		}
	}

	@ParameterizedTest
	@CsvSource({ "preferred,false", "off,true" })
	void capturedLinkTrafficShouldBeReadableOnlyIfEncryptionIsOff(String encryption, boolean readable)
			throws IOException {
		String property = "macula.gossip.distribution.encryption=" + encryption;
		ApplicationContext sender = start(property);
		ApplicationContext receiver = start(property);
		sender.getBean(ClusterEventPublisher.class).publish(new Note(TEXT));
		Awaitility.await().until(() -> receiver.getBean(Application.class).notes.contains(TEXT));
		assertThat(this.captured.length()).isGreaterThan(TEXT.length());
		assertThat(this.captured.toString().contains("confidential")).isEqualTo(readable);
		assertThat(this.captured.toString().contains("hidden-zone")).isEqualTo(readable);
	}

	@Test
	void whenEncryptedTrafficIsAlteredShouldCloseTheLinkWithoutDeliveringTheEvent() throws IOException {
		ApplicationContext sender = start();
		Application receiver = start().getBean(Application.class);
		AtomicBoolean flipped = new AtomicBoolean();
		this.tamper = (bytes) -> {
			if (bytes.length > TEXT.length() && flipped.compareAndSet(false, true)) {
				bytes[bytes.length - TEXT.length() / 2] ^= 1;
			}
			return bytes;
		};
		ClusterEventPublisher events = sender.getBean(ClusterEventPublisher.class);
		assertThat(events.publish(new Note(TEXT)).join().delivered()).isEmpty();
		Awaitility.await().until(receiver.down::get);
		// Publish until the link is back. Poll slowly, because each poll sends an event.
		Awaitility.await()
			.pollInterval(Duration.ofMillis(100))
			.until(() -> !events.publish(new Note("later")).join().delivered().isEmpty());
		Awaitility.await().untilAsserted(() -> assertThat(receiver.notes).containsOnly("later"));
	}

	@Test
	void whenAProxyBreaksTheTlsHandshakeShouldNotFallBackToPlaintext() throws IOException {
		List<Byte> firstBytes = new CopyOnWriteArrayList<>();
		this.tamper = (bytes) -> {
			firstBytes.add(bytes[0]);
			// Reject the connection in the same way as a node that does not support TLS
			return new byte[] { 0, 12, 's', 'n', 'o', 't', '_', 'a', 'l', 'l', 'o', 'w', 'e', 'd' };
		};
		GossipClusterService first = this.cluster.startUnconnected("orders", Application.class, behindAProxy())
			.getBean(GossipClusterService.class);
		this.cluster.startUnconnected("orders", Application.class, behindAProxy());
		Awaitility.await().until(() -> firstBytes.size() >= 6);
		assertThat(firstBytes)
			.as("all traffic through the proxy starts with a TLS record type: handshake (22) or alert (21)")
			.isSubsetOf((byte) 22, (byte) 21);
		assertThat(first.getConnected()).isEmpty();
	}

	private ApplicationContext start(String... properties) throws IOException {
		return this.cluster.start("orders", Application.class, behindAProxy(properties));
	}

	private String[] behindAProxy(String... properties) throws IOException {
		int port = Loopback.freePort();
		Relay proxy = Relay.open(port, (bytes) -> {
			this.captured.append(new String(bytes, StandardCharsets.ISO_8859_1));
			return this.tamper.apply(bytes);
		});
		this.proxies.add(proxy);
		List<String> all = new CopyOnWriteArrayList<>(properties);
		all.addAll(List.of("macula.gossip.metadata.zone=hidden-zone", "macula.gossip.distribution.port=" + port,
				"macula.gossip.distribution.advertised-port=" + proxy.port()));
		return all.toArray(String[]::new);
	}

	@ClusterEvent("note")
	record Note(String text) {
	}

	@EnableAutoConfiguration
	static class Application {

		private final List<String> notes = new CopyOnWriteArrayList<>();

		private final AtomicBoolean down = new AtomicBoolean();

		@EventListener
		void note(Note note) {
			this.notes.add(note.text());
		}

		@EventListener(NodeDownEvent.class)
		void down() {
			this.down.set(true);
		}

	}

}
