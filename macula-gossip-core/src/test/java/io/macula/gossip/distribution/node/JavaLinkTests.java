package io.macula.gossip.distribution.node;

import java.net.ProxySelector;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.etf.Term;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

import org.springframework.core.task.VirtualThreadTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests links between Java nodes.
 */
@Timeout(60)
class JavaLinkTests {

	private static final Cookie ONE = Cookie.of("one");

	private static final Cookie TWO = Cookie.of("two");

	private int epmdPort;

	@BeforeEach
	void choosePort() throws Exception {
		this.epmdPort = Loopback.freePort();
	}

	@Test
	void bothNodesShouldBeNotifiedWhenLinkOpensAndCloses() throws Exception {
		try (TestNode a = start("a");
				TestNode b = start("b", (options) -> options.links((links) -> links.setHidden(false)))) {
			a.connect("b@127.0.0.1");
			assertThat(a.next()).isEqualTo("up b@127.0.0.1 visible");
			assertThat(b.next()).isEqualTo("up a@127.0.0.1 hidden");
			assertThat(a.events().peerSendsMetadata() && b.events().peerSendsMetadata()).isTrue();
			assertThat(a.node().links()).singleElement().satisfies((link) -> {
				assertThat(link.node()).isEqualTo(b.name());
				assertThat(link.remote().isLoopbackAddress()).isTrue();
			});
			b.close();
			assertThat(a.nextAtOnce()).isEqualTo("down b@127.0.0.1: the connection ended");
			assertThat(b.nextAtOnce()).startsWith("down a@127.0.0.1: ").contains("this node left");
			assertThat(a.node().links()).isEmpty();
		}
	}

	@Test
	void whenProxiesAreConfiguredShouldBypassThem() throws Exception {
		ProxySelector before = ProxySelector.getDefault();
		ProxySelector selector = mock(ProxySelector.class);
		ProxySelector.setDefault(selector);
		try (TestNode a = start("a"); TestNode b = start("b")) {
			a.connect("b@127.0.0.1");
			assertThat(b.next()).startsWith("up a@127.0.0.1");
		}
		finally {
			ProxySelector.setDefault(before);
		}
		then(selector).shouldHaveNoInteractions();
	}

	@Test
	void portShouldBeZeroAfterTheNodeIsClosed() throws Exception {
		try (TestNode a = start("a")) {
			assertThat(a.node().port()).isPositive();
			a.close();
			assertThat(a.node().port()).as("port() is 0 after close(), because another process may reuse the old port")
				.isZero();
		}
	}

	@Test
	void whenCookiesDifferShouldReportMismatchOnBothNodes() throws Exception {
		try (TestNode a = start("a", (options) -> options.cookies(ONE));
				TestNode b = start("b", (options) -> options.cookies(TWO))) {
			a.connect("b@127.0.0.1");
			assertThat(b.next()).startsWith("refused a@127.0.0.1 WRONG_COOKIE: ").contains("cookies differ");
			assertThat(a.next()).startsWith("failed b@127.0.0.1: TCP port %d: ".formatted(b.node().port()))
				.contains("cookies differ");
		}
	}

	@Test
	void nodesShouldLinkWhenTheyHaveOneCookieInCommon() throws Exception {
		Cookie three = Cookie.of("three");
		try (TestNode a = start("a", (options) -> options.cookies(ONE, three));
				TestNode b = start("b", (options) -> options.cookies(TWO, three))) {
			a.connect("b@127.0.0.1");
			assertThat(a.next()).isEqualTo("up b@127.0.0.1 hidden");
			// Node a connects twice: first with a cookie that node b refuses, then with
			// the shared cookie. Node b handles the two connections on separate threads,
			// so it can report the refusal and the new link in either order.
			assertThat(List.of(b.next(), b.next())).satisfiesExactlyInAnyOrder(
					(event) -> assertThat(event).startsWith("refused a@127.0.0.1 WRONG_COOKIE"),
					(event) -> assertThat(event).isEqualTo("up a@127.0.0.1 hidden"));
		}
	}

	@Test
	void errorThrownDuringADialShouldBeReportedAsTheFailureReason() throws Exception {
		try (TestNode a = start("a", (options) -> options.links((links) -> links.followTls(() -> {
			throw new NoClassDefFoundError("gone");
		}))); TestNode b = start("b")) {
			a.connect("b@127.0.0.1");
			assertThat(a.next()).isEqualTo("failed b@127.0.0.1: java.lang.NoClassDefFoundError: gone");
			assertThat(b.events().isEmpty()).isTrue();
		}
	}

	@Test
	void nodeShouldBeRefusedWhenAnotherLiveNodeHasTheSameName() throws Exception {
		try (TestNode a = start("a");
				TestNode first = start("b");
				TestNode second = TestNode.create(this.epmdPort, "b@127.0.0.1", (options) -> {
				})) {
			first.connect("a@127.0.0.1");
			assertThat(a.next()).isEqualTo("up b@127.0.0.1 hidden");
			second.node().start();
			assertThat(second.next()).startsWith("not registered: ").contains("name 'b' is already registered");
			second.connect("a@127.0.0.1");
			assertThat(second.next()).contains("another live node");
			assertThat(a.next()).startsWith("refused b@127.0.0.1 NOT_ALLOWED")
				.contains("linked from 127.0.0.1", "node-name");
			assertThat(first.next()).isEqualTo("up a@127.0.0.1 hidden");
			assertThat(a.node().probe(first.name())).isTrue();
			assertThat(a.next()).isEqualTo("alive b@127.0.0.1");
		}
	}

	@Test
	void halfOpenLinkShouldBeReplacedWhenTheRemoteNodeRestarts() throws Exception {
		try (TestNode a = start("a");
				RawLink dead = RawLink.open(a.node().port(), "b@127.0.0.1", 1234, a.name());
				TestNode b = start("b")) {
			assertThat(a.next()).isEqualTo("up b@127.0.0.1 hidden");
			b.connect("a@127.0.0.1");
			assertThat(b.next()).isEqualTo("up a@127.0.0.1 hidden");
			assertThat(a.next()).startsWith("down b@127.0.0.1: ").contains("replaced");
			assertThat(a.next()).isEqualTo("up b@127.0.0.1 hidden");
			assertThat(a.events().incarnation()).isNotEqualTo(1234);
			assertThat(dead.isEnded()).isTrue();
		}
	}

	@Test
	void unresponsiveLinkShouldBeReplacedWhenTheRemoteNodeReconnectsWithoutRestarting() throws Exception {
		try (TestNode a = start("a"); RawLink first = RawLink.open(a.node().port(), "b@127.0.0.1", 1234, a.name())) {
			assertThat(a.next()).as("the first link is reported up before it is replaced")
				.isEqualTo("up b@127.0.0.1 hidden");
			RawLink second = RawLink.open(a.node().port(), "b@127.0.0.1", 1234, a.name());
			assertThat(first.isEnded()).isTrue();
			assertThat(a.next()).startsWith("down b@127.0.0.1: replaced");
			assertThat(a.next()).isEqualTo("up b@127.0.0.1 hidden");
			second.close();
			assertThat(a.next()).startsWith("down b@127.0.0.1: ");
		}
	}

	@Test
	void callShouldSucceedOnlyWhileHandlerIsRegistered() throws Exception {
		try (TestNode a = start("a"); TestNode b = start("b")) {
			b.node().register("double", (message) -> Term.of(List.of(message.body(), message.body())));
			a.connect("b@127.0.0.1");
			assertThat(a.next()).startsWith("up");
			assertThat(call(a, "double").get(10, TimeUnit.SECONDS)).hasToString("[1,1]");
			assertThatExceptionOfType(Exception.class).isThrownBy(() -> call(a, "other").get(10, TimeUnit.SECONDS))
				.withMessageContaining("no handler or process");
			b.node().unregister("double");
			assertThatExceptionOfType(Exception.class).isThrownBy(() -> call(a, "double").get(10, TimeUnit.SECONDS))
				.withMessageContaining("no handler or process");
		}
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	void linksAndCallsShouldWorkOnVirtualThreads() throws Exception {
		ThreadFactory virtual = new VirtualThreadTaskExecutor("test-").getVirtualThreadFactory();
		try (TestNode a = start("a", (options) -> options.links((links) -> links.useThreads(virtual)));
				TestNode b = start("b", (options) -> options.links((links) -> links.useThreads(virtual)))) {
			b.node().register("double", (message) -> Term.of(List.of(message.body(), message.body())));
			a.connect("b@127.0.0.1");
			assertThat(a.next()).startsWith("up");
			assertThat(call(a, "double").get(10, TimeUnit.SECONDS)).hasToString("[1,1]");
			assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
				.doesNotContain("gossip-link-a@127.0.0.1", "gossip-link-b@127.0.0.1");
			b.close();
			assertThat(a.next()).isEqualTo("down b@127.0.0.1: the connection ended");
		}
	}

	@Test
	void whenHandlerNameIsTakenShouldRejectRegistration() throws Exception {
		try (TestNode a = start("a")) {
			a.node().register("here", (message) -> null);
			assertThatIllegalArgumentException().isThrownBy(() -> a.node().register("here", (message) -> null))
				.withMessageContainingAll("'here'", "already registered");
			assertThatIllegalArgumentException().isThrownBy(() -> a.node().register("net_kernel", (message) -> null));
		}
	}

	@Test
	void startShouldThrowWhenTheNodeIsAlreadyStarted() throws Exception {
		try (TestNode a = start("a")) {
			assertThatIllegalStateException().isThrownBy(a.node()::start)
				.withMessageContainingAll("'a@127.0.0.1'", "already started");
		}
	}

	@Test
	void closingANodeShouldStopAllItsThreads() throws Exception {
		try (TestNode a = TestNode.start(this.epmdPort, "threads-a@127.0.0.1");
				TestNode b = TestNode.start(this.epmdPort, "threads-b@127.0.0.1");
				RawLink waiting = RawLink.connect(a.node().port())) {
			a.connect("threads-b@127.0.0.1");
			assertThat(b.next()).startsWith("up ");
			Awaitility.await("the link's threads have started")
				.until(() -> threads()
					.containsAll(List.of("gossip-link-threads-a@127.0.0.1", "gossip-link-threads-b@127.0.0.1")));
			a.close();
			b.close();
			assertThat(waiting.isEnded()).isTrue();
			Awaitility.await("all threads of both nodes have ended").until(() -> threads().isEmpty());
		}
	}

	@Test
	void idleLinksShouldShareTwoWriterThreads() throws Exception {
		try (TestNode a = start("idle-a"); TestNode b = start("idle-b"); TestNode c = start("idle-c")) {
			for (TestNode other : List.of(b, c)) {
				other.node().register("echo", Message::body);
				a.connect(other.name().value());
				assertThat(a.next()).startsWith("up ");
				assertThat(a.node().call(other.name(), "echo", Term.of(1), Duration.ofSeconds(10)).get())
					.isEqualTo(Term.of(1));
			}
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
					.containsOnlyOnce("gossip-link-" + b.name(), "gossip-link-" + c.name())
					.filteredOn(("gossip-writer-" + a.name())::equals)
					.hasSizeBetween(1, 2));
		}
	}

	private static List<String> threads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.map(Thread::getName)
			.filter((name) -> name.startsWith("gossip-") && name.contains("threads-"))
			.toList();
	}

	private static CompletableFuture<Term> call(TestNode node, String name) {
		return node.node().call(NodeName.of("b@127.0.0.1"), name, Term.of(1), Duration.ofSeconds(10));
	}

	@Test
	@Tag("slow")
	@Tag("alone")
	void shutdownShouldWaitOnlyBrieflyForAnUnresponsiveRemoteNode() throws Exception {
		try (TestNode a = start("a");
				TestNode b = start("b");
				RawLink silent = RawLink.open(a.node().port(), "silent@127.0.0.1", 77, a.name())) {
			assertThat(a.next()).startsWith("up silent@127.0.0.1");
			b.connect("a@127.0.0.1");
			assertThat(b.next()).startsWith("up a@127.0.0.1");
			long began = System.nanoTime();
			Thread end = new Thread(a::close);
			end.start();
			assertThat(b.nextAtOnce()).startsWith("down a@127.0.0.1");
			assertThat(end.isAlive())
				.as("close() is still waiting for the unresponsive node to close its end of the connection")
				.isTrue();
			end.join();
			assertThat(Duration.ofNanos(System.nanoTime() - began)).isBetween(Duration.ofMillis(400),
					Duration.ofSeconds(1));
			assertThat(silent.peer()).isNotNull();
		}
	}

	private TestNode start(String name) throws Exception {
		return TestNode.start(this.epmdPort, name + "@127.0.0.1");
	}

	private TestNode start(String name, Consumer<TestNode.Options> change) throws Exception {
		return TestNode.start(this.epmdPort, name + "@127.0.0.1", change);
	}

}
