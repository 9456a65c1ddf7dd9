package io.macula.gossip.contract.givingup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.beam.ElixirStruct;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import io.macula.gossip.testing.Garbage;
import io.macula.gossip.testing.GivingUp;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.MockedStatic;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.core.ParameterizedTypeReference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mockStatic;

/**
 * Tests the calls that a caller gives up while their handler is busy:
 * <ul>
 * <li>The caller's node keeps nothing of such a call, and the other node no monitor.</li>
 * <li>The next call works.</li>
 * <li>A call with no time left is sent. One that still waits for its node is not.</li>
 * </ul>
 * A JVM node stands in for OTP here. {@code ElixirGivingUpContractIT} has the rows with a
 * real one.
 */
@Tag("slow")
class CallGivingUpContractIT {

	private static final String APPLICATION = "orders";

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	/** Also the limit on one node's monitors at another. */
	private static final int MAX_CALLS = 10_000;

	private static final int GIVEN_UP = 40;

	/** Enough that no handler's queue overflows. */
	private static final int HANDLERS = 16;

	private static final Cluster cluster = Cluster.onLoopback();

	private static ApplicationContext caller;

	private static ApplicationContext callee;

	private final Garbage garbage = new Garbage();

	private final GossipMessenger messenger = Cluster.service(caller).getMessenger();

	private final Handlers handlers = callee.getBean(Handlers.class);

	@BeforeAll
	static void start() {
		caller = cluster.start(Handlers.class);
		callee = cluster.start(Handlers.class);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@BeforeEach
	void blockHandlers() {
		this.handlers.received.clear();
		this.handlers.released = new CompletableFuture<>();
	}

	@AfterEach
	void releaseHandlers() {
		this.handlers.released.complete(true);
	}

	static Stream<Arguments> calls() {
		return Stream.of(Call.values())
			.flatMap((call) -> Stream.of(GivingUp.values()).map((way) -> Arguments.of(call, way)));
	}

	@ParameterizedTest
	@MethodSource("calls")
	void callShouldBeSentAndReleased(Call call, GivingUp way) {
		giveUp(way, call.make(caller, nameOf(callee), way.timeout(), this.garbage));
		Awaitility.await().until(() -> this.handlers.received.size() == 1);
		this.garbage.assertCollected();
		releaseHandlers();
		assertThat(call.make(caller, nameOf(callee), TIMEOUT, new Garbage())).succeedsWithin(TIMEOUT).isEqualTo(3);
	}

	@ParameterizedTest
	@EnumSource
	void callToAllShouldBeSentAndReleased(GivingUp way) {
		GossipClusterService service = Cluster.service(caller);
		Awaitility.await().until(() -> !service.isJoining());
		CompletableFuture<?> call = this.garbage.add(service.callAll(APPLICATION, "stock", 1,
				this.garbage.add(ParameterizedTypeReference.forType(Integer.class)), way.timeout()));
		way.begin(call);
		Awaitility.await().until(call::isDone);
		call = null;
		Awaitility.await().until(() -> this.handlers.received.size() == 1);
		this.garbage.assertCollected();
		releaseHandlers();
		assertThat(service.callAll(APPLICATION, "stock", 1, Integer.class).join().responses().values())
			.containsExactly(3, 3);
	}

	@ParameterizedTest
	@EnumSource(names = { "CANCELLED", "TIMED_OUT" })
	void callToAllThatWaitsForTheInstancesShouldNotBeSent(GivingUp way) {
		try (Cluster late = Cluster.onLoopback()) {
			GossipClusterService early = Cluster.service(late.start(Handlers.class, "macula.gossip.interval=30s"));
			giveUp(way, early.callAll(APPLICATION, "stock", this.garbage.add(Integer.valueOf(1000)), Integer.class,
					way.timeout()));
			this.garbage.assertCollected();
			Handlers handlers = late.start(Handlers.class).getBean(Handlers.class);
			assertThat(early.callAll(APPLICATION, "stock", 2, Integer.class)).succeedsWithin(TIMEOUT);
			assertThat(handlers.received).containsExactly(2);
		}
	}

	@ParameterizedTest
	@EnumSource
	void otherNodeShouldKeepNoMonitor(GivingUp way) {
		GossipMessenger other = Cluster.service(callee).getMessenger();
		CompletableFuture<Boolean> released = this.handlers.released;
		List<String> busy = IntStream.range(0, HANDLERS).mapToObj((number) -> "busy-" + way + number).toList();
		busy.forEach((name) -> other.register(name, (message) -> released.get()));
		giveUpWhileSendingIsSlow(way);
		List<CompletableFuture<?>> pending = new ArrayList<>();
		try {
			while (pending.size() < MAX_CALLS - GIVEN_UP / 2) {
				pending.add(this.messenger.call(nameOf(callee), busy.get(pending.size() % HANDLERS), 1, TIMEOUT));
			}
			assertThat(this.messenger.call(nameOf(callee), "prompt", 1, Integer.class)).succeedsWithin(TIMEOUT)
				.isEqualTo(1);
			assertThat(pending).noneMatch(CompletableFuture::isDone);
		}
		finally {
			pending.forEach((call) -> call.cancel(false));
			busy.forEach(other::unregister);
		}
	}

	/**
	 * The calling thread pauses before it sends a monitor, until all timeouts that are
	 * due have expired.
	 */
	private void giveUpWhileSendingIsSlow(GivingUp way) {
		List<String> paused = new ArrayList<>();
		try (MockedStatic<Frames> frames = mockStatic(Frames.class, (frame) -> {
			if (frame.getMethod().getName().equals("monitor")) {
				paused.add(Thread.currentThread().getName());
				CompletableFuture.supplyAsync(() -> this.messenger.call(nameOf(callee), "stock", 1, Duration.ZERO))
					.thenCompose((expiring) -> expiring.exceptionally((timedOut) -> null))
					.join();
			}
			return frame.callRealMethod();
		})) {
			for (int i = 0; i < GIVEN_UP; i++) {
				CompletableFuture<?> call = this.messenger.call(nameOf(callee), "stock", 1, way.timeout());
				way.begin(call);
				assertThat(call).failsWithin(TIMEOUT);
			}
		}
		assertThat(paused).as("pauses before a monitor").hasSize(GIVEN_UP);
	}

	@Test
	void functionCallThatWaitsForItsNodeShouldNotBeSent() {
		try (Cluster late = Cluster.onLoopback()) {
			ApplicationContext early = late.start(Handlers.class, "macula.gossip.interval=30s");
			NodeName node = NodeName.of("node1@127.0.0.1");
			for (GivingUp way : GivingUp.values()) {
				giveUp(way, Call.FUNCTION.make(early, node, way.timeout(), this.garbage));
			}
			CompletableFuture<?> patient = Call.FUNCTION.make(early, node, TIMEOUT, new Garbage());
			patient.copy().cancel(true);
			this.garbage.assertCollected();
			Handlers handlers = late.start(Handlers.class).getBean(Handlers.class);
			assertThat(patient).succeedsWithin(TIMEOUT).isEqualTo(3);
			assertThat(handlers.received).hasSize(1);
		}
	}

	@ParameterizedTest
	@EnumSource
	void callOnTheTestNetworkShouldBeReleased(GivingUp way) {
		try (Cluster memory = Cluster.inMemory()) {
			ApplicationContext application = memory.start(Node.class, memory::control);
			GossipClusterService service = Cluster.service(application);
			CompletableFuture<Boolean> released = this.handlers.released;
			GossipTestNode node = application.getBean(GossipTestNetwork.class).join("stock@10.0.0.2");
			node.register("stock", (message) -> released.thenApply((done) -> 3).get());
			service.getMessenger().register("stock", (message) -> released.thenApply((done) -> 3).get());
			giveUp(way, service.getMessenger()
				.call(this.garbage.add(NodeName.of(node.name().value())), "stock", 1, way.timeout()));
			this.garbage.assertCollected();
			releaseHandlers();
			assertThat(service.getMessenger().call(node.name(), "stock", 1, Integer.class)).succeedsWithin(TIMEOUT)
				.isEqualTo(3);
			way.end(this.garbage.add(node.call(service.getNodeName(), "stock", 1)));
			this.garbage.assertCollected();
			assertThat(node.call(service.getNodeName(), "stock", 1, Integer.class)).succeedsWithin(TIMEOUT)
				.isEqualTo(3);
		}
	}

	private void giveUp(GivingUp way, CompletableFuture<?> call) {
		way.begin(this.garbage.add(call));
		assertThat(call).failsWithin(TIMEOUT);
	}

	private static NodeName nameOf(ApplicationContext application) {
		return Cluster.service(application).getNodeName();
	}

	/**
	 * The kinds of call. Each adds an argument to the garbage that a pending call keeps.
	 */
	enum Call {

		MESSAGE, FUNCTION, FUNCTION_THAT_RETURNS_OK, FUNCTION_WITH_A_STRUCT;

		CompletableFuture<?> make(ApplicationContext from, NodeName to, Duration timeout, Garbage garbage) {
			if (this == MESSAGE) {
				return Cluster.service(from)
					.getMessenger()
					.call(to, "stock", 1, garbage.add(ParameterizedTypeReference.forType(Integer.class)), timeout);
			}
			ErlangRpc rpc = from.getBean(ErlangRpc.class);
			NodeName node = garbage.add(NodeName.of(to.value()));
			return switch (this) {
				case FUNCTION -> rpc.call(node, "Stock", "count", List.of(), Integer.class, timeout);
				case FUNCTION_THAT_RETURNS_OK -> rpc.callOk(node, "Stock", "fetch", List.of(), Integer.class, timeout);
				default -> rpc.call(node, "Stock", "count", List.of(new ElixirStruct("Item", new Item(1))),
						Integer.class, timeout);
			};
		}

	}

	record Item(int id) {
	}

	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	static class Node {

	}

	@EnableAutoConfiguration
	static class Handlers {

		final List<Object> received = new CopyOnWriteArrayList<>();

		volatile CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);

		@GossipHandler("prompt")
		int prompt(int request) {
			return request;
		}

		@GossipHandler("stock")
		int stock(int request) {
			receive(request);
			return 3;
		}

		/**
		 * Responds as OTP's server for function calls does.
		 */
		@GossipHandler("rex")
		Term rex(Term request) {
			receive(request);
			AtomTerm ok = AtomTerm.of("ok");
			Term result = request.toString().contains("fetch") ? TupleTerm.of(ok, Term.of(3)) : Term.of(3);
			return ListTerm.of(TupleTerm.of(ok, result));
		}

		private void receive(Object request) {
			CompletableFuture<Boolean> released = this.released;
			this.received.add(request);
			released.join();
		}

	}

}
