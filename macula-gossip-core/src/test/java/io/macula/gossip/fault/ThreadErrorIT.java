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
 * Tests that a node recovers from an {@link Error} in any of its threads. A debugger
 * injects the error into each thread in turn. The node must report the error, show its
 * health as DOWN, and then recover.
 */
@Tag("slow")
@Tag("timed")
@Timeout(120)
class ThreadErrorIT {

	private static final String DEBUGGED = "patient@127.0.0.1";

	/**
	 * The name of the node that is not debugged. The name contains a host name instead of
	 * an IP address, so that the debugged node runs a DNS lookup.
	 * <p>
	 * The name must also sort before {@link #DEBUGGED}. If two nodes connect to each
	 * other at once, they keep the connection opened by the node whose name sorts last.
	 * The test needs that node to be the debugged one.
	 */
	private static final String OTHER = "other@localhost";

	/**
	 * The places at which the debugger injects an error. Consecutive entries must use
	 * different threads. The health status shows one error per thread, so the test could
	 * otherwise mistake the previous error for the new one.
	 */
	private static final List<InjectionPoint> INJECTION_POINTS = List.of(
			new InjectionPoint("service.runtime.AnnouncementReceiver", "received", "gossip-default-receive"),
			new InjectionPoint("service.loop.GossipLoop", "tick", "ThreadPoolTaskScheduler"),
			new InjectionPoint("service.runtime.NetworkMonitor", "poll", "gossip-default-network"),
			new InjectionPoint("service.dispatch.EventDispatcher", "deliver", "gossip-default-events"),
			InjectionPoint.unlogged("service.linking.HostCheck", "lookUp", "gossip-resolve"),
			new InjectionPoint("service.linking.HostCheck", "lookUp", "gossip-compare", Cause.ANNOUNCEMENT, false),
			new InjectionPoint("service.linking.PendingChallenges", "overdue", "gossip-default-ask",
					Cause.OUTGOING_LINK),
			new InjectionPoint("service.linking.PendingChallenges", "attempt", "gossip-default-receive",
					Cause.SILENT_NODE),
			new InjectionPoint("service.linking.MetadataExchange", "readMetadata", "gossip-default-metadata"),
			new InjectionPoint("service.runtime.LinkInputs", "linkUp", "gossip-links-"),
			InjectionPoint.unlogged("distribution.node.Dialer", "run", "gossip-dial-"),
			new InjectionPoint("service.runtime.LinkInputs", "linkDown", "gossip-links-"),
			InjectionPoint.unlogged("distribution.link.LinkTable", "reportUp", "gossip-dial-"),
			// This entry needs the embedded EPMD server to run in the debugged node. Keep
			// it before any entry that restarts that node, because the other node may
			// take over as the EPMD server during the restart.
			new InjectionPoint("distribution.epmd.EpmdServerLoop", "serveReady", "macula-epmd-"),
			new InjectionPoint("distribution.node.PendingHandshakes", "tryAcquire", "gossip-accept-",
					Cause.INCOMING_LINK),
			new InjectionPoint("distribution.node.Admission", "admit", "gossip-handshake-", Cause.INCOMING_LINK),
			new InjectionPoint("distribution.frame.IncomingFrames", "next", "gossip-link-"),
			new InjectionPoint("distribution.process.Calls", "end", "gossip-timer-", Cause.CALL),
			new InjectionPoint("distribution.frame.OutgoingFrames", "poll", "gossip-writer-"),
			new InjectionPoint("distribution.ResponseReader", "complete", "gossip-answers-", Cause.CALL),
			new InjectionPoint("distribution.epmd.EpmdRegistrar", "register", "gossip-epmd-", Cause.OWN_START));

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final int debugPort = Loopback.freePort();

	private final JvmPeer debugged = start(List.of("env", "JAVA_TOOL_OPTIONS=" + Debugger.options(this.debugPort)),
			DEBUGGED);

	private @Nullable JvmPeer other;

	@AfterEach
	void close() {
		this.debugged.close();
		if (this.other != null) {
			this.other.close();
		}
	}

	@Test
	void nodeShouldRecoverWhenAnyOfItsThreadsThrowsAnError() throws Exception {
		// Let the debugged node start first, so that it runs the embedded EPMD server
		await().until(this.debugged::isReady);
		JvmPeer other = start(List.of(), OTHER);
		this.other = other;
		await().until(other::isReady);
		awaitLinked(other, "before any error");
		try (Debugger debugger = new Debugger(this.debugPort)) {
			for (InjectionPoint point : INJECTION_POINTS) {
				long errorsBefore = loggedErrors();
				holdOppositeDirection(debugger, point.cause);
				debugger.throwAt("io.macula.gossip." + point.type, point.method, point.thread,
						() -> trigger(point.cause));
				Stopwatch thrown = Stopwatch.start();
				awaitDown(point);
				if (point.logged) {
					await().untilAsserted(() -> assertThat(loggedErrors())
						.as("number of logged errors after an error was injected at %s", point)
						.isGreaterThan(errorsBefore));
				}
				// The nodes must be linked again, which shows that the error did no
				// lasting damage
				awaitLinked(other, point.toString());
				thrown.printElapsed("Linked, with an error in " + point.type + ",");
			}
			assertRecovered(other);
			Stream<String> unknown = debugger.threads()
				.stream()
				.filter((name) -> name.matches("(gossip|macula)-.*"))
				// Skip message handler threads. An error there affects only the message
				// being handled, which MailboxTests covers.
				.filter((name) -> !name.startsWith("gossip-default-handler"))
				// This node has no feature. That thread runs the same dispatcher as the
				// one for events, which has an injection point.
				.filter((name) -> !name.equals("gossip-default-features"))
				.filter((name) -> INJECTION_POINTS.stream().noneMatch((point) -> name.startsWith(point.thread)));
			assertThat(unknown).as("gossip threads that have no error injection point in this test").isEmpty();
		}
	}

	/**
	 * Restart the other node, and assert that the debugged node reports the restart and
	 * becomes healthy.
	 */
	private void assertRecovered(JvmPeer other) {
		this.debugged.forget();
		other.command("restart");
		await().untilAsserted(() -> assertThat(this.debugged.seen(OTHER)).containsExactly("down LINK_CLOSED " + OTHER,
				"up " + OTHER));
		awaitLinked(other, "after all errors");
		await().untilAsserted(() -> assertThat(this.debugged.status()).contains("health UP"));
	}

	/**
	 * Control which node opens the link after a restart, when both nodes try to connect.
	 * For {@code OUTGOING_LINK}, stop the debugged node from accepting connections. For
	 * {@code INCOMING_LINK}, stop the debugged node from opening connections.
	 */
	private static void holdOppositeDirection(Debugger debugger, Cause cause) {
		if (cause == Cause.OUTGOING_LINK) {
			debugger.holdAt("io.macula.gossip.distribution.node.Admission", "admit");
		}
		else if (cause == Cause.INCOMING_LINK) {
			debugger.holdAt("io.macula.gossip.distribution.node.Dialer", "run");
		}
	}

	private void trigger(Cause cause) {
		switch (cause) {
			// Restarting a node reaches most injection points, because it runs the code
			// for links, announcements, EPMD registration and events
			case START_OF_OTHER, OUTGOING_LINK -> Objects.requireNonNull(this.other).command("restart");
			case OWN_START, INCOMING_LINK -> this.debugged.command("restart");
			case CALL -> this.debugged.command("call");
			// Announce a node whose host differs from the datagram's source address. The
			// mismatch makes the debugged node look up that host.
			case ANNOUNCEMENT -> announce("stranger@127.0.0.9");
			case SILENT_NODE -> announce("silent@localhost");
		}
	}

	private void announce(String name) {
		try (DatagramChannel sender = Loopback.openSender()) {
			Loopback.send(sender, this.port, new MaculaFormat(List.of(), 1).announcement(NodeName.of(name)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void awaitDown(InjectionPoint point) {
		await()
			.untilAsserted(() -> assertThat(this.debugged.status()).as("status after injecting an error at %s", point)
				.contains("health DOWN")
				.anyMatch((line) -> line.startsWith("problem Thread '" + point.thread)
						&& line.endsWith(PeerProgram.FAULT + ".")));
	}

	private void awaitLinked(JvmPeer other, String when) {
		await().untilAsserted(() -> {
			List<String> seen = this.debugged.status();
			List<String> seenByOther = other.status();
			assertThat(seen)
				.as("debugged node's status at step '%s' (other node's status: %s; debugged node's log: %s)", when,
						seenByOther, this.debugged.log())
				.contains("member " + OTHER + " CONNECTED")
				.noneMatch((line) -> line.startsWith("problem ") && !line.startsWith("problem Thread '"));
			assertThat(seenByOther).as("other node's status at step '%s' (its log: %s)", when, other.log())
				.contains("health UP", "member " + DEBUGGED + " CONNECTED");
		});
	}

	private long loggedErrors() {
		return this.debugged.log().stream().filter((line) -> line.contains(PeerProgram.FAULT.getMessage())).count();
	}

	private JvmPeer start(List<String> prefix, String name) {
		return new JvmPeer(prefix, "name=" + name, "port=" + this.port, "epmd=" + this.epmdPort, "ttl=0",
				"interval=300", "interfaces=" + String.join(",", Loopback.INTERFACES));
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(50));
	}

	/**
	 * The action that makes a thread reach its injection point.
	 */
	private enum Cause {

		START_OF_OTHER, OWN_START, OUTGOING_LINK, INCOMING_LINK, CALL, ANNOUNCEMENT, SILENT_NODE

	}

	/**
	 * A method in which the debugger makes a thread throw an error.
	 *
	 * @param type the class name, relative to {@code io.macula.gossip}
	 * @param method the method name
	 * @param thread the prefix of the thread name
	 * @param cause the action that makes the thread reach the method
	 * @param logged whether the test expects the error in the debugged node's log
	 */
	private record InjectionPoint(String type, String method, String thread, Cause cause, boolean logged) {

		InjectionPoint(String type, String method, String thread) {
			this(type, method, thread, Cause.START_OF_OTHER);
		}

		InjectionPoint(String type, String method, String thread, Cause cause) {
			this(type, method, thread, cause, true);
		}

		static InjectionPoint unlogged(String type, String method, String thread) {
			return new InjectionPoint(type, method, thread, Cause.OUTGOING_LINK, false);
		}

	}

}
