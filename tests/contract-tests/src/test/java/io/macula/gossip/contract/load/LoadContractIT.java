package io.macula.gossip.contract.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.testing.Candidates;
import io.macula.gossip.testing.ThreadShortage;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests events, evictions and the election beside the application's own load. Once the
 * load has ended and nothing more is sent:
 * <ul>
 * <li>No cache entry is stale.
 * <li>Each event has arrived once and in order, or its loss is reported.
 * <li>Exactly one instance leads.
 * </ul>
 * Pending calls and a lack of threads for responses fail none of the starter's own calls.
 */
@Tag("slow")
class LoadContractIT {

	private static final int EVENTS = 20;

	private static final List<String> KEYS = List.of("book", "pen");

	/** Covers a call's timeout, and the longest delay of a report. */
	private static final Duration RECOVERY = Duration.ofSeconds(20);

	private final Cluster cluster = Cluster.onLoopback();

	private final List<Runnable> loads = new ArrayList<>();

	/** Also the leader. */
	private Instance sender;

	private Instance receiver;

	static Stream<Arguments> loads() {
		return Stream.of(Load.values())
			.flatMap((load) -> Stream.of(Side.values()).map((side) -> Arguments.of(load, side)));
	}

	@BeforeEach
	void startInstances() {
		this.sender = start();
		Awaitility.await().until(this.sender.leadership()::isLeader);
		this.receiver = start();
		this.cluster.awaitLinks();
		Awaitility.await().until(() -> !this.sender.service().isJoining() && !this.receiver.service().isJoining());
		assertOneLeader(this.sender, this.receiver);
		Candidates.awaitQueued(this.receiver.leadership());
		fillCache(this.receiver);
	}

	@AfterEach
	void close() {
		endLoad();
		this.cluster.close();
	}

	@ParameterizedTest
	@MethodSource("loads")
	void eventsAndEvictionsShouldArriveOrBeReported(Load load, Side side) {
		begin(load, side);
		awaitOutcomes(publishAndEvict());
		endLoad();
		assertFresh(this.receiver);
		assertEventsArrivedOrReported((load == Load.BURST && side == Side.SENDER) ? Load.FILLERS : 0);
		assertStillLinked();
	}

	@ParameterizedTest
	@MethodSource("loads")
	void yieldShouldLeaveOneLeader(Load load, Side side) {
		begin(load, side);
		this.sender.leadership().yield();
		assertNeverTwoLeaders();
		endLoad();
		assertOneLeader(this.sender, this.receiver);
		assertStillLinked();
	}

	@ParameterizedTest
	@MethodSource("loads")
	void stopShouldLeaveAFreshCacheAndALeader(Load load, Side side) {
		begin(load, side);
		List<CompletableFuture<PublishResult>> results = publishAndEvict();
		Instance.Listeners listeners = this.receiver.listeners();
		this.sender.context().close();
		endLoad();
		assertFresh(this.receiver);
		assertOneLeader(this.receiver);
		awaitOutcomes(results);
		// The link is gone, so only the publisher's result reports a loss
		List<Integer> delivered = IntStream.range(0, EVENTS)
			.filter((number) -> results.get(number).join().unreachable().isEmpty())
			.boxed()
			.toList();
		eventually(() -> assertThat(listeners.numbers).isSorted().doesNotHaveDuplicates().containsAll(delivered));
	}

	@ParameterizedTest
	@MethodSource("loads")
	void joiningInstanceShouldGetAFreshCacheAndTheSameLeader(Load load, Side side) {
		begin(load, side);
		Instance joining = start();
		fillCache(joining);
		awaitOutcomes(publishAndEvict());
		endLoad();
		this.cluster.awaitLinks();
		assertFresh(this.receiver);
		assertFresh(joining);
		assertOneLeader(this.sender, this.receiver, joining);
	}

	@ParameterizedTest
	@EnumSource(names = { "PENDING_CALLS", "NO_THREADS" })
	void senderAtItsLimitShouldLoseNothing(Load load) {
		begin(load, Side.SENDER);
		List<CompletableFuture<PublishResult>> results = publishAndEvict();
		awaitOutcomes(results);
		assertThat(results).allSatisfy((result) -> assertThat(result.join().delivered()).hasSize(1));
		eventually(() -> assertThat(this.receiver.listeners().numbers).isEqualTo(allNumbers()));
		assertFresh(this.receiver);
		assertThat(this.receiver.cache().get("other")).as("an entry that nobody has evicted").isNotNull();
	}

	@ParameterizedTest
	@EnumSource
	void handoverShouldNotWaitForPendingCalls(Side side) {
		begin(Load.PENDING_CALLS, side);
		this.sender.leadership().yield();
		eventually(() -> assertThat(this.receiver.leadership().isLeader()).isTrue());
		assertNeverTwoLeaders();
		assertOneLeader(this.sender, this.receiver);
	}

	@ParameterizedTest
	@EnumSource
	void atTheLimitOnCallsAHandoverShouldNotWaitForANewNonCandidate(Side side) {
		begin(Load.PENDING_CALLS, side);
		Instance nonCandidate = start("macula.gossip.leader.candidate=false");
		this.cluster.awaitLinks();
		this.sender.leadership().yield();
		eventually(() -> assertThat(this.receiver.leadership().isLeader()).isTrue());
		assertOneLeader(this.sender, this.receiver, nonCandidate);
		assertStillLinked();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void atTheLimitOnCallsAStopShouldNotWaitForANodeWithoutTheFeature(CapturedOutput output) {
		this.receiver.service().getMessenger().unregister("macula_gossip_events");
		begin(Load.PENDING_CALLS, Side.SENDER);
		CompletableFuture<PublishResult> result = this.sender.publish(1);
		this.sender.context().close();
		assertThat(result.join().unreachable()).hasSize(1);
		assertThat(output).doesNotContain("has not confirmed this node's last items");
	}

	@ParameterizedTest
	@ValueSource(strings = { "macula_gossip_events", "macula_gossip_leader", "macula_gossip_hazelcast" })
	void applicationsCallToANameOfTheStarterShouldCountTowardsTheLimit(String process) {
		begin(Load.PENDING_CALLS, Side.SENDER);
		Load.assertRefused(this.sender.service().getMessenger().call(this.receiver.name(), process, 1, RECOVERY));
	}

	@Test
	void whenNoThreadCanStartBlockedCallbacksShouldNotHoldUpTheStarter() {
		begin(Load.NO_THREADS, Side.SENDER);
		blockAPublishersCallback();
		KEYS.forEach(this.sender::evict);
		assertFresh(this.receiver);
		this.sender.leadership().yield();
		eventually(() -> assertThat(this.receiver.leadership().isLeader()).isTrue());
		assertOneLeader(this.sender, this.receiver);
	}

	@Test
	void whenThreadsReturnABlockedCallbackShouldNotHoldUpAnother() {
		begin(Load.NO_THREADS, Side.SENDER);
		blockAPublishersCallback();
		CompletableFuture<PublishResult> next = this.sender.publish(-1);
		eventually(() -> assertThat(this.receiver.listeners().numbers).contains(-1));
		this.sender.threads().end();
		assertThat(next).succeedsWithin(RECOVERY);
	}

	@Test
	void whenNoThreadCanStartBlockedCallbacksShouldNotHoldUpLaterEvents() {
		// Starts the channel's timer
		awaitOutcomes(IntStream.range(0, 100).mapToObj((number) -> this.sender.publish(-1)).toList());
		begin(Load.NO_THREADS, Side.SENDER);
		CompletableFuture<Void> released = new CompletableFuture<>();
		this.loads.add(() -> released.complete(null));
		Thread caller = Thread.currentThread();
		List<String> threads = new CopyOnWriteArrayList<>();
		List<CompletableFuture<Void>> callbacks = IntStream.range(0, 10)
			.mapToObj((number) -> this.sender.publish(-1).thenRun(() -> {
				threads.add(Thread.currentThread().getName());
				// A callback of a complete future runs on the caller's thread
				if (Thread.currentThread() != caller) {
					released.join();
				}
			}))
			.toList();
		Awaitility.await()
			.during(Duration.ofMillis(500))
			.failFast("a timer runs a callback", () -> threads.stream().anyMatch((name) -> name.contains("timer")))
			.until(() -> true);
		List<Integer> later = IntStream.rangeClosed(1, 20).boxed().toList();
		later.forEach(this.sender::publish);
		eventually(() -> assertThat(this.receiver.listeners().numbers).containsAll(later));
		endLoad();
		assertThat(callbacks).allSatisfy((callback) -> assertThat(callback).succeedsWithin(RECOVERY));
	}

	private void blockAPublishersCallback() {
		CompletableFuture<Void> released = new CompletableFuture<>();
		this.loads.add(() -> released.complete(null));
		// Repeated, because a callback of a complete future runs on the caller's thread
		Awaitility.await().until(() -> {
			Thread caller = Thread.currentThread();
			CompletableFuture<Boolean> blocked = new CompletableFuture<>();
			this.sender.publish(0).thenRun(() -> {
				blocked.complete(Thread.currentThread() != caller);
				if (blocked.join()) {
					released.join();
				}
			});
			return blocked.get();
		});
	}

	private Instance start(String... properties) {
		ThreadShortage threads = new ThreadShortage();
		GossipClusterBuilderCustomizer linkThreads = (builder) -> builder.threads(threads);
		SpringApplicationBuilder application = this.cluster
			.configure(new SpringApplicationBuilder(Instance.Listeners.class),
					(beans) -> beans.registerBean(GossipClusterBuilderCustomizer.class, () -> linkThreads))
			.profiles("candidate")
			.properties("macula.gossip.cache.names=prices", "spring.cache.cache-names=prices",
					"macula.gossip.drain.timeout=200ms", "spring.lifecycle.timeout-per-shutdown-phase=1s")
			.properties(properties);
		return new Instance(Cluster.withThreads(threads, application::run), threads);
	}

	private void begin(Load load, Side side) {
		this.loads.add((side == Side.SENDER) ? load.begin(this.sender, this.receiver)
				: load.begin(this.receiver, this.sender));
	}

	private void endLoad() {
		this.loads.forEach(Runnable::run);
	}

	private static void fillCache(Instance instance) {
		KEYS.forEach((key) -> instance.cache().putIfAbsent(key, "old"));
		instance.cache().putIfAbsent("other", "current");
	}

	private List<CompletableFuture<PublishResult>> publishAndEvict() {
		KEYS.forEach(this.sender::evict);
		return allNumbers().stream().map(this.sender::publish).toList();
	}

	private static List<Integer> allNumbers() {
		return IntStream.range(0, EVENTS).boxed().toList();
	}

	private static void awaitOutcomes(List<CompletableFuture<PublishResult>> results) {
		eventually(() -> assertThat(results).allMatch(CompletableFuture::isDone));
	}

	private static void assertFresh(Instance instance) {
		eventually(() -> assertThat(KEYS).as("stale entries").noneMatch((key) -> instance.cache().get(key) != null));
	}

	private void assertEventsArrivedOrReported(int fillers) {
		Instance.Listeners listeners = this.receiver.listeners();
		// The receiver's own burst reaches its listener too
		long own = (fillers == 0) ? listeners.fillers.get() : 0;
		eventually(() -> assertThat(listeners.numbers.size() + listeners.fillers.get() - own + listeners.missed.get())
			.as("events that have arrived or are reported as missed")
			.isEqualTo(EVENTS + fillers));
		assertThat(listeners.numbers).isSorted().doesNotHaveDuplicates();
	}

	private void assertNeverTwoLeaders() {
		Awaitility.await()
			.during(Duration.ofMillis(500))
			.failFast("two instances lead",
					() -> this.receiver.leadership().isLeader() && this.sender.leadership().isLeader())
			.until(() -> true);
	}

	private static void assertOneLeader(Instance... instances) {
		eventually(() -> {
			List<Instance> leaders = Stream.of(instances).filter((each) -> each.leadership().isLeader()).toList();
			assertThat(leaders).as("leaders").hasSize(1);
			assertThat(instances)
				.allSatisfy((each) -> assertThat(each.leadership().getLeader()).hasValue(leaders.get(0).name()));
		});
	}

	/**
	 * A lost link would clear the caches and restart the election.
	 */
	private void assertStillLinked() {
		assertThat(this.receiver.listeners().down).as("nodes that went down").isEmpty();
	}

	private static void eventually(ThrowingRunnable assertion) {
		Awaitility.await().atMost(RECOVERY).untilAsserted(assertion);
	}

	/**
	 * The instance whose application causes the load.
	 */
	enum Side {

		SENDER, RECEIVER

	}

}
