package io.macula.gossip.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.MaculaFormat;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.fixture.PeerProgram;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Stopwatch;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for an error thrown in each thread of a node while it works. The error is
 * reported, health is DOWN, and the node then recovers.
 */
@Tag("once")
@Tag("timed")
@Timeout(120)
class ThreadErrorTests {

	private static final String PATIENT = "patient@127.0.0.1";

	/**
	 * Its host has to be looked up. As the lesser name, it yields when both nodes dial.
	 */
	private static final String OTHER = "other@localhost";

	/**
	 * Where each thread is at work, and what its name begins with. No two of one thread
	 * follow each other: health tells of the last one.
	 */
	private static final List<Place> PLACES = List.of(
			new Place("service.runtime.AnnouncementReceiver", "received", "gossip-default-receive"),
			new Place("service.loop.GossipLoop", "tick", "ThreadPoolTaskScheduler"),
			new Place("service.runtime.NetworkMonitor", "poll", "gossip-default-network"),
			new Place("service.dispatch.EventDispatcher", "deliver", "gossip-default-events"),
			Place.told("service.linking.HostCheck", "lookUp", "gossip-resolve"),
			new Place("service.linking.HostCheck", "lookUp", "gossip-compare", Cause.ANNOUNCEMENT, false),
			new Place("service.linking.PendingChallenges", "overdue", "gossip-default-ask", Cause.OUTGOING_LINK),
			new Place("service.linking.PendingChallenges", "attempt", "gossip-default-receive", Cause.SILENT_NODE),
			new Place("service.linking.MetadataExchange", "readMetadata", "gossip-default-metadata"),
			new Place("service.runtime.LinkInputs", "linkUp", "gossip-links-"),
			Place.told("distribution.node.Dialer", "run", "gossip-dial-"),
			new Place("service.runtime.LinkInputs", "linkDown", "gossip-links-"),
			Place.told("distribution.link.LinkTable", "reportUp", "gossip-dial-"),
			// Once the patient has restarted, either node may serve EPMD
			new Place("distribution.epmd.EpmdServerLoop", "serveReady", "macula-epmd-"),
			new Place("distribution.node.PendingHandshakes", "tryAcquire", "gossip-accept-", Cause.INCOMING_LINK),
			new Place("distribution.node.Admission", "admit", "gossip-handshake-", Cause.INCOMING_LINK),
			new Place("distribution.frame.IncomingFrames", "next", "gossip-link-"),
			new Place("distribution.process.Calls", "end", "gossip-timer-", Cause.CALL),
			new Place("distribution.frame.OutgoingFrames", "poll", "gossip-writer-"),
			new Place("distribution.ResponseReader", "complete", "gossip-answers-", Cause.CALL),
			new Place("distribution.epmd.EpmdRegistrar", "register", "gossip-epmd-", Cause.OWN_START));

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final int debugPort = Loopback.freePort();

	private final JvmPeer patient = start(List.of("env", "JAVA_TOOL_OPTIONS=" + Debugger.options(this.debugPort)),
			PATIENT);

	private @Nullable JvmPeer other;

	@AfterEach
	void close() {
		this.patient.close();
		if (this.other != null) {
			this.other.close();
		}
	}

	@Test
	void whenAnyThreadThrowsAnErrorShouldReportItAndRecover() throws Exception {
		// Whoever is first serves EPMD
		await().until(this.patient::isReady);
		JvmPeer other = start(List.of(), OTHER);
		this.other = other;
		await().until(other::isReady);
		awaitLinked(other, "at first");
		try (Debugger debugger = new Debugger(this.debugPort)) {
			for (Place place : PLACES) {
				long told = told();
				holdOppositeDirection(debugger, place.cause);
				debugger.throwAt("io.macula.gossip." + place.type, place.method, place.thread,
						() -> bring(place.cause));
				Stopwatch thrown = Stopwatch.start();
				awaitDown(place);
				if (place.logged) {
					await().untilAsserted(() -> assertThat(told()).as("%s", place).isGreaterThan(told));
				}
				// What the next error needs shows that this one cost nothing that lasts
				awaitLinked(other, place.toString());
				thrown.tell("Linked, with an error in " + place.type + ",");
			}
			assertSound(other);
			Stream<String> unknown = debugger.threads()
				.stream()
				.filter((name) -> name.matches("(gossip|macula)-.*"))
				// An error in a handler fails only its message, as MailboxTests shows
				.filter((name) -> !name.startsWith("gossip-default-handler"))
				.filter((name) -> PLACES.stream().noneMatch((place) -> name.startsWith(place.thread)));
			assertThat(unknown).as("threads of which nothing is known here").isEmpty();
		}
	}

	/**
	 * After all of it, who goes and comes is told just so.
	 */
	private void assertSound(JvmPeer other) {
		this.patient.forget();
		other.command("restart");
		await().untilAsserted(
				() -> assertThat(this.patient.seen(OTHER)).containsExactly("down LINK_CLOSED " + OTHER, "up " + OTHER));
		awaitLinked(other, "at last");
		await().untilAsserted(() -> assertThat(this.patient.status()).contains("health UP"));
	}

	/**
	 * Both nodes dial after a restart, and only one of the connections becomes the link.
	 */
	private static void holdOppositeDirection(Debugger debugger, Cause cause) {
		if (cause == Cause.OUTGOING_LINK) {
			debugger.holdAt("io.macula.gossip.distribution.node.Admission", "admit");
		}
		else if (cause == Cause.INCOMING_LINK) {
			debugger.holdAt("io.macula.gossip.distribution.node.Dialer", "run");
		}
	}

	private void bring(Cause cause) {
		switch (cause) {
			// Has links end and be made, names heard and registered, and events delivered
			case START_OF_OTHER, OUTGOING_LINK -> Objects.requireNonNull(this.other).command("restart");
			case OWN_START, INCOMING_LINK -> this.patient.command("restart");
			case CALL -> this.patient.command("call");
			// Its host is an address, and not the one that it is heard at
			case ANNOUNCEMENT -> announce("stranger@127.0.0.9");
			case SILENT_NODE -> announce("silent@localhost");
		}
	}

	private void announce(String name) {
		try (DatagramChannel stranger = Loopback.openSender()) {
			Loopback.send(stranger, this.port, new MaculaFormat(List.of(), 1).announcement(NodeName.of(name)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void awaitDown(Place place) {
		await().untilAsserted(() -> assertThat(this.patient.status()).as("%s", place)
			.contains("health DOWN")
			.anyMatch((line) -> line.startsWith("problem Thread '" + place.thread)
					&& line.endsWith(PeerProgram.FAULT + ".")));
	}

	private void awaitLinked(JvmPeer other, String when) {
		await().untilAsserted(() -> {
			List<String> seen = this.patient.status();
			List<String> seenByOther = other.status();
			assertThat(seen).as("%s, while the other one sees %s: %s", when, seenByOther, this.patient.log())
				.contains("member " + OTHER + " CONNECTED")
				.noneMatch((line) -> line.startsWith("problem ") && !line.startsWith("problem Thread '"));
			assertThat(seenByOther).as("%s: %s", when, other.log())
				.contains("health UP", "member " + PATIENT + " CONNECTED");
		});
	}

	private long told() {
		return this.patient.log().stream().filter((line) -> line.contains(PeerProgram.FAULT.getMessage())).count();
	}

	private JvmPeer start(List<String> prefix, String name) {
		return new JvmPeer(prefix, "name=" + name, "port=" + this.port, "epmd=" + this.epmdPort, "ttl=0",
				"interval=300", "interfaces=" + String.join(",", Loopback.INTERFACES));
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(50));
	}

	/**
	 * What brings a thread where it is at work.
	 */
	private enum Cause {

		START_OF_OTHER, OWN_START, OUTGOING_LINK, INCOMING_LINK, CALL, ANNOUNCEMENT, SILENT_NODE

	}

	/**
	 * Where a thread is at work.
	 *
	 * @param type the class
	 * @param method its method
	 * @param thread what the name of the thread begins with
	 * @param cause what brings it there
	 * @param logged whether the error is logged; else it is what the node tells of
	 * another that it cannot link to, which may be over at once: HostCheckTests and
	 * JavaLinkTests assert that
	 */
	private record Place(String type, String method, String thread, Cause cause, boolean logged) {

		Place(String type, String method, String thread) {
			this(type, method, thread, Cause.START_OF_OTHER);
		}

		Place(String type, String method, String thread, Cause cause) {
			this(type, method, thread, cause, true);
		}

		static Place told(String type, String method, String thread) {
			return new Place(type, method, thread, Cause.OUTGOING_LINK, false);
		}

	}

}
