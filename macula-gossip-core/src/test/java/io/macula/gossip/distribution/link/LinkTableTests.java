package io.macula.gossip.distribution.link;

import java.io.Closeable;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.handshake.HandshakeStatus;
import io.macula.gossip.distribution.node.LinkEvents;
import io.macula.gossip.etf.AtomTerm;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link LinkTable}. The table holds at most one link per remote node, and
 * reports each link to its listener once. The name of a "lesser" node sorts before the
 * local node's name, and the name of a "greater" node sorts after it.
 */
@Timeout(30)
class LinkTableTests {

	private static final NodeName SELF = NodeName.of("m@host");

	private static final NodeName LESSER = NodeName.of("a@host");

	private static final NodeName OTHER = NodeName.of("b@host");

	private static final NodeName GREATER = NodeName.of("z@host");

	private final AtomicLong clock = new AtomicLong();

	private final LinkEvents events = new LinkEvents();

	private final ListenerThread listener = new ListenerThread(this.events);

	private final LinkTable table = new LinkTable(SELF, 2, 2, this.listener, this.clock::get);

	@BeforeEach
	void start() {
		this.listener.start(new OwnedThreads(Thread::new), "listener");
	}

	@AfterEach
	void stop() {
		this.listener.close();
	}

	@Test
	void shouldRefuseASecondConcurrentDialToTheSameNode() {
		assertThat(this.table.offer(new Dial(LESSER, null))).isTrue();
		assertThat(this.table.offer(new Dial(LESSER, null))).isFalse();
		assertThat(this.table.offer(new Dial(GREATER, null))).isTrue();
	}

	@Test
	void shouldRefuseToDialANodeThatIsAlreadyLinked() throws Exception {
		this.table.claim(link(LESSER), new IncomingHandshake(LESSER));
		assertThat(this.table.offer(new Dial(LESSER, null))).isFalse();
		assertThat(this.table.registerIncoming(new IncomingHandshake(LESSER))).isEqualTo(HandshakeStatus.ALIVE);
	}

	@Test
	void whenBothNodesDialAndOurNameSortsLastShouldKeepTheOutgoingConnection() throws Exception {
		Dial dial = startDial(LESSER);
		assertThat(this.table.registerIncoming(new IncomingHandshake(LESSER))).isEqualTo(HandshakeStatus.NOK);
		assertThat(dial.isCancelled()).isFalse();
		this.table.beginAuthentication(dial, node(dial.peer()));
		Link link = link(LESSER);
		this.table.claim(link, dial);
		this.table.reportUp(link);
		assertThat(this.events.next()).isEqualTo("up a@host hidden");
	}

	@Test
	void whenOurDialGetsNoAnswerShouldAcceptIncomingConnection() throws Exception {
		Dial dial = startDial(LESSER);
		this.clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(501));
		IncomingHandshake incoming = new IncomingHandshake(LESSER);
		assertThat(this.table.registerIncoming(incoming)).isEqualTo(HandshakeStatus.OK_SIMULTANEOUS);
		assertThat(dial.isCancelled())
			.as("the outgoing connection attempt is not cancelled before the incoming handshake has completed")
			.isFalse();
		Link link = link(LESSER);
		this.table.claim(link, incoming);
		assertThat(dial.isCancelled()).isTrue();
		assertThatFails(() -> this.table.beginAuthentication(dial, node(dial.peer())), Reason.ALREADY_CONNECTED);
		this.table.unregisterIncoming(incoming);
		this.table.reportUp(link);
		assertThat(this.events.next()).isEqualTo("up a@host hidden");
	}

	@Test
	void whenDialIsAuthenticatingShouldRefuseIncomingConnection() throws Exception {
		Dial dial = startDial(LESSER);
		this.clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(501));
		IncomingHandshake incoming = new IncomingHandshake(LESSER);
		this.table.registerIncoming(incoming);
		this.table.beginAuthentication(dial, node(dial.peer()));
		assertThatFails(() -> this.table.claim(link(LESSER), incoming), Reason.ALREADY_CONNECTED);
		this.table.claim(link(LESSER), dial);
	}

	@Test
	void whenBothNodesDialAndOurNameSortsFirstShouldKeepTheIncomingConnection() throws Exception {
		Dial dial = startDial(GREATER);
		IncomingHandshake incoming = new IncomingHandshake(GREATER);
		assertThat(this.table.registerIncoming(incoming)).isEqualTo(HandshakeStatus.OK_SIMULTANEOUS);
		this.table.yield(dial);
		assertThat(dial.isCancelled()).isTrue();
		this.table.fail(dial, "its connection was closed");
		assertThatFails(() -> this.table.claim(link(GREATER), dial), Reason.ALREADY_CONNECTED);
		Link link = link(GREATER);
		this.table.claim(link, new IncomingHandshake(link.name()));
		this.table.unregisterIncoming(incoming);
		this.table.reportUp(link);
		assertThat(this.events.next()).isEqualTo("up z@host hidden");
	}

	@Test
	void outgoingConnectionShouldBeKeptWhenTheIncomingConnectionIsAbandoned() throws Exception {
		Dial dial = startDial(GREATER);
		IncomingHandshake incoming = new IncomingHandshake(GREATER);
		this.table.registerIncoming(incoming);
		this.table.beginAuthentication(dial, node(dial.peer()));
		this.table.unregisterIncoming(incoming);
		assertThat(dial.isCancelled()).isFalse();
		Link link = link(GREATER);
		this.table.claim(link, dial);
		this.table.reportUp(link);
		assertThat(this.table.link(GREATER)).isSameAs(link);
		assertThat(this.events.next()).isEqualTo("up z@host hidden");
	}

	/**
	 * When two nodes connect to each other at the same time, one node gives up its own
	 * attempt (its dial) and waits for the other node's connection. In this test, the
	 * local node gives up, but the remote node never connects.
	 */
	@Test
	void whenExpectedIncomingConnectionNeverArrivesShouldReportTheDialAsFailed() throws Exception {
		Dial dial = startDial(GREATER);
		this.table.yield(dial);
		this.table.expire(dial, ConnectFailure.of("for the test"));
		assertThat(this.events.next()).isEqualTo("failed z@host: for the test");
	}

	@Test
	void dialShouldWaitUntilAnEarlierIncomingHandshakeHasEnded() throws Exception {
		Dial dial = new Dial(LESSER, null);
		this.table.offer(dial);
		IncomingHandshake incoming = new IncomingHandshake(LESSER);
		assertThat(this.table.registerIncoming(incoming)).isEqualTo(HandshakeStatus.OK);
		AtomicBoolean incomingEnded = new AtomicBoolean();
		FutureTask<List<Boolean>> attempt = new FutureTask<>(
				() -> List.of(this.table.begin(dial), incomingEnded.get()));
		Thread dialling = new Thread(attempt);
		dialling.start();
		Awaitility.await("the outgoing connection attempt has either blocked or finished")
			.pollInSameThread()
			.until(() -> dialling.getState() == Thread.State.TIMED_WAITING || attempt.isDone());
		incomingEnded.set(true);
		this.table.unregisterIncoming(incoming);
		assertThat(attempt.get())
			.as("the outgoing connection attempt proceeds only after the incoming handshake has ended")
			.containsExactly(true, true);
	}

	@Test
	void queuedDialShouldBeCancelledWhenTheRemoteNodeConnectsFirst() throws Exception {
		Dial dial = new Dial(LESSER, null);
		this.table.offer(dial);
		IncomingHandshake incoming = new IncomingHandshake(LESSER);
		this.table.registerIncoming(incoming);
		this.table.claim(link(LESSER), new IncomingHandshake(LESSER));
		assertThat(this.table.begin(dial)).isFalse();
		assertThat(dial.isCancelled()).isTrue();
	}

	@Test
	void whenDialTimesOutShouldReportFailureOnce() throws Exception {
		Dial dial = startDial(LESSER);
		this.table.expire(dial, ConnectFailure.of("too slow"));
		this.table.fail(dial, "closed");
		assertThat(dial.isCancelled()).isTrue();
		assertThat(this.events.next()).isEqualTo("failed a@host: too slow");
		assertThat(this.table.offer(new Dial(LESSER, null))).isTrue();
		this.listener.close();
		assertThat(this.events.isEmpty()).isTrue();
	}

	@Test
	void busyListenerShouldReceiveOnlyTheLatestMetadata() throws Exception {
		CountDownLatch busy = new CountDownLatch(1);
		this.listener.submit((listener) -> awaitUninterruptibly(busy));
		Link link = linked(LESSER);
		for (int i = 1; i <= 1000; i++) {
			this.table.reportMetadata(link, AtomTerm.of("number" + i));
		}
		busy.countDown();
		assertThat(this.events.next()).isEqualTo("up a@host hidden");
		assertThat(this.events.next()).isEqualTo("metadata a@host: number1000");
		this.table.reportMetadata(link, AtomTerm.of("more"));
		assertThat(this.events.next()).isEqualTo("metadata a@host: more");
		this.listener.close();
		assertThat(this.events.isEmpty()).isTrue();
	}

	@Test
	void whenLinkIsReplacedShouldIgnoreLateMetadataFromTheOldLink() throws Exception {
		CountDownLatch busy = new CountDownLatch(1);
		this.listener.submit((listener) -> awaitUninterruptibly(busy));
		Link first = linked(LESSER);
		this.table.reportMetadata(first, AtomTerm.of("first"));
		this.table.remove(first, "closed");
		this.table.reportMetadata(first, AtomTerm.of("late"));
		Link second = linked(LESSER);
		this.table.reportMetadata(first, AtomTerm.of("later"));
		this.table.reportMetadata(second, AtomTerm.of("second"));
		busy.countDown();
		this.listener.close();
		assertThat(this.events.all("")).containsExactly("up a@host hidden", "metadata a@host: first",
				"down a@host: closed", "up a@host hidden", "metadata a@host: second");
	}

	private static HandshakeNode node(NodeName name) {
		return new HandshakeNode(name, -1, 1, null);
	}

	private Link linked(NodeName peer) throws Exception {
		Link link = link(peer);
		this.table.claim(link, new IncomingHandshake(peer));
		this.table.reportUp(link);
		return link;
	}

	private static void awaitUninterruptibly(CountDownLatch latch) {
		try {
			assertThat(latch.await(10, TimeUnit.SECONDS)).isTrue();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void whenTimeoutFiresAfterDialHasSucceededShouldNotCancelDial() throws Exception {
		Dial dial = startDial(LESSER);
		this.table.beginAuthentication(dial, node(dial.peer()));
		this.table.claim(link(LESSER), dial);
		this.table.expire(dial, ConnectFailure.of("too slow"));
		assertThat(dial.isCancelled()).isFalse();
	}

	@Test
	void remoteNodeShouldBeReportedDownAndThenUpWhenItsLinkIsReplaced() throws Exception {
		Link old = link(LESSER);
		this.table.claim(old, new IncomingHandshake(LESSER));
		this.table.reportUp(old);
		assertThatFails(() -> this.table.claim(link(LESSER), new IncomingHandshake(LESSER)), Reason.ALREADY_CONNECTED);
		Link link = link(LESSER);
		IncomingHandshake incoming = new IncomingHandshake(LESSER);
		assertThat(this.table.registerIncoming(incoming)).isEqualTo(HandshakeStatus.ALIVE);
		this.table.claim(link, incoming);
		this.table.remove(old, "closed");
		this.table.reportUp(link);
		this.table.reportProbeAnswered(old);
		this.table.reportProbeAnswered(link);
		assertThat(old.isOpen()).isFalse();
		this.listener.close();
		assertThat(this.events.all("")).satisfiesExactly((event) -> assertThat(event).isEqualTo("up a@host hidden"),
				(event) -> assertThat(event).startsWith("down a@host: ").contains("replaced"),
				(event) -> assertThat(event).isEqualTo("up a@host hidden"),
				(event) -> assertThat(event).isEqualTo("alive a@host"));
	}

	@Test
	void whenLinkClosesBeforeItIsReportedUpShouldNotNotifyListener() throws Exception {
		Link link = link(LESSER);
		this.table.claim(link, new IncomingHandshake(link.name()));
		this.table.remove(link, "closed");
		this.table.reportUp(link);
		this.listener.close();
		assertThat(this.events.isEmpty()).isTrue();
	}

	@Test
	void whenLinkLimitIsReachedShouldRefuseNodesThatAreNotYetLinked() throws Exception {
		this.table.claim(link(LESSER), new IncomingHandshake(LESSER));
		assertThat(this.table.rejectionReason(GREATER)).isNull();
		this.table.claim(link(OTHER), new IncomingHandshake(OTHER));
		assertThat(this.table.rejectionReason(GREATER)).contains("limit of 2 links");
		assertThat(this.table.rejectionReason(LESSER)).isNull();
	}

	@Test
	void onlyOneOfTwoNodesShouldLinkWhenTheTableHasRoomForOne() throws Exception {
		this.table.claim(link(LESSER), new IncomingHandshake(LESSER));
		Dial dial = startDial(GREATER);
		IncomingHandshake incoming = new IncomingHandshake(OTHER);
		this.table.registerIncoming(incoming);
		assertThat(this.table.rejectionReason(GREATER)).isNull();
		this.table.claim(link(OTHER), incoming);
		assertThatFails(() -> this.table.claim(link(GREATER), dial), Reason.NOT_ALLOWED);
		assertThat(this.table.link(GREATER)).isNull();
	}

	@Test
	void shouldRefuseARemoteNodeThatHasTheLocalNodesName() {
		assertThat(this.table.rejectionReason(SELF)).contains("same name", "m@host");
	}

	@Test
	void dialShouldBeReportedAsFailedWhenTheExistingLinkIsStillClosing() throws Exception {
		Link link = link(LESSER, () -> assertThat(this.table.offer(new Dial(LESSER, null))).isFalse());
		this.table.claim(link, new IncomingHandshake(LESSER));
		this.table.reportUp(link);
		link.close("it broke");
		assertThat(this.events.next()).isEqualTo("up a@host hidden");
		assertThat(this.events.next()).isEqualTo("down a@host: it broke");
		assertThat(this.events.next()).isEqualTo("failed a@host: it broke");
	}

	@Test
	void whenTableIsClosedShouldAcceptNoMoreLinks() throws Exception {
		Dial dial = startDial(LESSER);
		Link link = link(GREATER);
		this.table.claim(link, new IncomingHandshake(GREATER));
		this.table.close("for the test");
		assertThat(link.isOpen()).isFalse();
		assertThat(dial.isCancelled()).isTrue();
		assertThat(this.table.offer(new Dial(NodeName.of("b@host"), null))).isFalse();
		assertThatFails(() -> this.table.claim(link(LESSER), dial), Reason.CLOSED);
	}

	private Dial startDial(NodeName peer) throws InterruptedException {
		Dial dial = new Dial(peer, null);
		assertThat(this.table.offer(dial)).isTrue();
		assertThat(this.table.begin(dial)).isTrue();
		return dial;
	}

	private Link link(NodeName peer) {
		return link(peer, () -> {
		});
	}

	private Link link(NodeName peer, Closeable closer) {
		return SilentLink.create(peer, closer, this.table::remove);
	}

	private static void assertThatFails(ThrowingCallable claim, Reason reason) {
		assertThatExceptionOfType(HandshakeException.class).isThrownBy(claim)
			.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(reason));
	}

}
