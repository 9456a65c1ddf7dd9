package io.macula.gossip.distribution.epmd;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link EpmdRegistrar}.
 */
@Timeout(30)
class EpmdRegistrarTests {

	private static final List<InetAddress> LOOPBACK = List.of(InetAddress.getLoopbackAddress());

	private final RecordingListener listener = new RecordingListener();

	private final SteppedClock clock = new SteppedClock();

	private final List<AutoCloseable> resources = new ArrayList<>();

	private EpmdSettings settings;

	private EpmdClient client;

	@BeforeEach
	void findPort() throws Exception {
		this.settings = TestEpmdSettings.embedded(Loopback.freePort(), LOOPBACK);
		this.client = new EpmdClient("127.0.0.1", this.settings.port(), Duration.ofSeconds(5), Duration.ofSeconds(5));
	}

	@AfterEach
	void stop() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void whenEpmdIsRunningShouldRegisterWithIt() throws Exception {
		closeAfterTest(
				EmbeddedEpmd.start(this.settings.port(), LOOPBACK, ListeningScope.everywhere(), EpmdLimits.defaults()));
		EpmdRegistrar registrar = start("a", this.settings);
		assertThat(this.listener.next()).startsWith("registered ");
		assertThat(registrar.isEmbedded()).isFalse();
		assertThat(EpmdNames.at(this.settings.port())).containsOnlyKeys("a");
		registrar.close();
		Awaitility.await("node 'a' is unregistered from EPMD")
			.until(() -> EpmdNames.at(this.settings.port()).isEmpty());
		assertThat(this.listener.isEmpty()).isTrue();
	}

	@Test
	void whenNoEpmdIsRunningShouldStartEmbeddedEpmdAndRegister() throws Exception {
		EpmdRegistrar registrar = start("a", this.settings);
		assertThat(this.listener.next()).startsWith("registered ");
		assertThat(registrar.isEmbedded()).isTrue();
		assertThat(EpmdNames.at(this.settings.port())).containsOnlyKeys("a");
		assertThat(this.clock.hasPaused()).isFalse();
		registrar.close();
		assertThat(registrar.isEmbedded()).isFalse();
		new ServerSocket(this.settings.port(), 1, InetAddress.getLoopbackAddress()).close();
	}

	@Test
	void whenEmbeddedEpmdIsDisabledShouldReportUnreachableEpmdAndRetry() throws Exception {
		EpmdRegistrar registrar = start("a", EpmdSettings.of(this.settings.port(), false, ListeningScope.everywhere()));
		assertThat(this.listener.next())
			.startsWith("failed: Cannot reach EPMD at 127.0.0.1:" + this.settings.port() + ": Connection refused");
		this.clock.nextPause();
		closeAfterTest(
				EmbeddedEpmd.start(this.settings.port(), LOOPBACK, ListeningScope.everywhere(), EpmdLimits.defaults()));
		this.clock.step();
		assertThat(this.listener.next()).startsWith("registered ");
		assertThat(registrar.isEmbedded()).isFalse();
	}

	@Test
	void registrarShouldRetryWithBackOffWhenTheNameIsTaken() throws Exception {
		closeAfterTest(
				EmbeddedEpmd.start(this.settings.port(), LOOPBACK, ListeningScope.everywhere(), EpmdLimits.defaults()));
		EpmdRegistration holder = this.client.register(new EpmdNode("a", 2, false));
		start("a", this.settings);
		assertThat(this.listener.next()).startsWith("refused: ")
			.contains("name 'a' is already registered on this host");
		List<Duration> pauses = new ArrayList<>();
		for (int i = 0; i < 12; i++) {
			pauses.add(this.clock.nextPause());
			this.clock.step();
		}
		this.clock.nextPause();
		assertThat(pauses.get(0)).isBetween(Duration.ofMillis(10), Duration.ofMillis(20));
		assertThat(pauses.get(3)).isBetween(Duration.ofMillis(80), Duration.ofMillis(160));
		assertThat(pauses.subList(7, 12))
			.allSatisfy((pause) -> assertThat(pause).isBetween(Duration.ofMillis(500), Duration.ofSeconds(1)));
		assertThat(pauses.subList(7, 12)).doesNotHaveDuplicates();
		assertThat(this.listener.isEmpty())
			.as("the listener is notified only once when registration keeps failing for the same reason")
			.isTrue();
		holder.close();
		Awaitility.await("the node that first registered the name 'a' is unregistered")
			.until(() -> EpmdNames.at(this.settings.port()).isEmpty());
		this.clock.step();
		assertThat(this.listener.next()).startsWith("registered ");
	}

	@Test
	void whenEpmdDiesShouldStartEmbeddedEpmdImmediately() throws Exception {
		EmbeddedEpmd first = closeAfterTest(
				EmbeddedEpmd.start(this.settings.port(), LOOPBACK, ListeningScope.everywhere(), EpmdLimits.defaults()));
		EpmdRegistrar registrar = start("a", this.settings);
		assertThat(this.listener.next()).startsWith("registered ");
		this.clock.advance(Duration.ofSeconds(10));
		first.close();
		assertThat(this.listener.next())
			.startsWith("lost: Lost the connection to EPMD at 127.0.0.1:" + this.settings.port());
		assertThat(this.listener.next()).startsWith("registered ");
		assertThat(registrar.isEmbedded()).isTrue();
		assertThat(this.clock.hasPaused()).isFalse();
	}

	@Test
	void registrarShouldRetrySilentlyWhenEpmdDropsASingleConnection() throws Exception {
		ScriptedPeer dying = closeAfterTest(new ScriptedPeer(this.settings.port(), Socket::close));
		EpmdRegistrar registrar = start("a", this.settings);
		assertThat(this.clock.nextPause()).isBetween(Duration.ofMillis(10), Duration.ofMillis(20));
		dying.close();
		this.clock.step();
		assertThat(this.listener.next()).startsWith("registered ");
		assertThat(registrar.isEmbedded()).isTrue();
	}

	@Test
	void whenEpmdClosesEachConnectionShouldReportFailureOnce() throws Exception {
		closeAfterTest(new ScriptedPeer(this.settings.port(), Socket::close));
		start("a", this.settings);
		this.clock.nextPause();
		assertThat(this.listener.isEmpty()).isTrue();
		for (int i = 0; i < 4; i++) {
			this.clock.step();
			assertThat(this.clock.nextPause()).isPositive();
		}
		assertThat(this.listener.next())
			.startsWith("failed: Lost the connection to EPMD at 127.0.0.1:" + this.settings.port());
		assertThat(this.listener.isEmpty())
			.as("the listener is notified only once when registration keeps failing for the same reason")
			.isTrue();
	}

	@Test
	@Tag("slow")
	void whenSharedEpmdDiesAllNodesShouldRegisterWithTheSameNewEpmd() throws Exception {
		EmbeddedEpmd first = closeAfterTest(
				EmbeddedEpmd.start(this.settings.port(), LOOPBACK, ListeningScope.everywhere(), EpmdLimits.defaults()));
		List<EpmdRegistrar> registrars = new ArrayList<>();
		for (int i = 0; i < 20; i++) {
			registrars.add(startInRealTime("n" + i));
		}
		Awaitility.await("all 20 nodes are registered with the first EPMD")
			.until(() -> EpmdNames.at(this.settings.port()).size() == 20);
		first.close();
		long start = System.nanoTime();
		Awaitility.await("all 20 nodes are registered with the replacement EPMD")
			.until(() -> registrars.stream().anyMatch(EpmdRegistrar::isEmbedded)
					&& EpmdNames.at(this.settings.port()).size() == 20);
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(2));
		assertThat(registrars.stream().filter(EpmdRegistrar::isEmbedded)).hasSize(1);
	}

	@Test
	void whenEpmdDisconnectsAfterEveryRegistrationShouldRetryWithBackOff() throws Exception {
		closeAfterTest(new ScriptedPeer(this.settings.port(), (socket) -> {
			socket.getOutputStream().write(new byte[] { 118, 0, 0, 0, 0, 7 });
			socket.close();
		}));
		start("a", this.settings);
		Duration total = Duration.ZERO;
		for (int i = 0; i < 8; i++) {
			assertThat(this.listener.next()).isEqualTo("registered 7");
			assertThat(this.listener.next()).startsWith("lost: ");
			total = total.plus(this.clock.nextPause());
			this.clock.step();
		}
		assertThat(total).isGreaterThan(Duration.ofSeconds(1));
	}

	@Test
	void whenAnotherProgramUsesEpmdPortShouldReportFailureAndRetry() throws Exception {
		try (ScriptedPeer other = new ScriptedPeer(this.settings.port(), (socket) -> {
			socket.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n".getBytes());
			socket.close();
		})) {
			EpmdRegistrar registrar = start("a", this.settings);
			assertThat(this.listener.next()).startsWith("failed: ").contains("Invalid EPMD response");
			assertThat(registrar.isEmbedded()).isFalse();
			assertThat(other.port()).isEqualTo(this.settings.port());
			this.clock.nextPause();
		}
		this.clock.step();
		assertThat(this.listener.next()).as("the node registers once the EPMD port is free").startsWith("registered ");
	}

	@Test
	void registrarShouldReportAFailureWhenTheEmbeddedEpmdCannotBindItsPort() throws Exception {
		List<InetAddress> foreign = List.of(InetAddress.getByName("192.0.2.1"));
		start("a", TestEpmdSettings.embedded(this.settings.port(), foreign));
		assertThat(this.listener.next())
			.startsWith("failed: Cannot start the embedded EPMD on port " + this.settings.port())
			.contains("192.0.2.1");
	}

	@Test
	void whenListenerThrowsShouldStayRegistered() throws Exception {
		CountDownLatch called = new CountDownLatch(1);
		EpmdRegistrar registrar = closeAfterTest(new EpmdRegistrar(new EpmdNode("a", 1, false), this.settings,
				EpmdRegistrarTests::thread, new EpmdListener() {

					@Override
					public void registered(long creation) {
						called.countDown();
						throw new IllegalStateException("expected by the test");
					}

				}));
		registrar.start();
		assertThat(called.await(10, TimeUnit.SECONDS)).isTrue();
		assertThat(EpmdNames.at(this.settings.port())).containsOnlyKeys("a");
	}

	@Test
	void closeShouldNotWaitForTheRetryDelayToElapse() throws Exception {
		EpmdRegistrar registrar = start("a", EpmdSettings.of(this.settings.port(), false, ListeningScope.everywhere()));
		this.clock.nextPause();
		registrar.close();
		assertThat(this.clock.hasPaused()).isFalse();
	}

	@Test
	void startShouldThrowAfterTheRegistrarIsClosed() {
		EpmdRegistrar registrar = registrar("a", this.settings);
		registrar.close();
		assertThatIllegalStateException().isThrownBy(registrar::start).withMessageContaining("'a'");
	}

	private EpmdRegistrar start(String name, EpmdSettings settings) {
		EpmdRegistrar registrar = registrar(name, settings);
		registrar.start();
		return registrar;
	}

	private EpmdRegistrar registrar(String name, EpmdSettings settings) {
		return closeAfterTest(new EpmdRegistrar(new EpmdNode(name, 1, false), settings, EpmdRegistrarTests::thread,
				this.listener, this.clock, new Random(42)));
	}

	private EpmdRegistrar startInRealTime(String name) {
		EpmdRegistrar registrar = closeAfterTest(new EpmdRegistrar(new EpmdNode(name, 1, false), this.settings,
				EpmdRegistrarTests::thread, new RecordingListener()));
		registrar.start();
		return registrar;
	}

	private <T extends AutoCloseable> T closeAfterTest(T resource) {
		this.resources.add(resource);
		return resource;
	}

	private static Thread thread(Runnable task) {
		Thread thread = new Thread(task, "registrar");
		thread.setDaemon(true);
		return thread;
	}

}
