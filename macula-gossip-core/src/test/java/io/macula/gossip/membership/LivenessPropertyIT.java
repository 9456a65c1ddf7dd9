package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Property tests for {@link Membership}. After any random sequence of inputs,
 * {@code Membership} must still detect failed nodes, redial unlinked nodes and admit new
 * nodes.
 */
class LivenessPropertyIT {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final FailureDetection LIMITS = FailureDetection.forInterval(INTERVAL);

	private static final int MAX_NODES = 5;

	private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

	/**
	 * The longest delay between two dials of the same node, plus a margin of one second.
	 */
	private static final long BACK_OFF_MILLIS = 16 * INTERVAL.toMillis() + 1000;

	private static final long FORGOTTEN_MILLIS = 2 * LIMITS.forgetAfter().toMillis() + BACK_OFF_MILLIS;

	/**
	 * The maximum failure detection time of each mode. In heartbeat mode, the timeout is
	 * up to eight times longer for a node that announces itself rarely.
	 */
	private static final Map<ConnectionMode, Long> DOWN_MILLIS = Map.of(ConnectionMode.DISTRIBUTION,
			LIMITS.suspectAfter().plus(LIMITS.probeTimeout()).toMillis() + 1000, ConnectionMode.HEARTBEAT,
			8 * LIMITS.downAfter().toMillis() + 1000);

	/**
	 * How long failure detection is suspended after the local node was paused.
	 */
	private static final long GRACE_MILLIS = 2 * INTERVAL.toMillis();

	private static final int NODES = 8;

	@Property(tries = 300)
	void nodeThatStopsAnnouncingShouldBeMarkedDownWithinTheDetectionTime(@ForAll("histories") List<Step> history,
			@ForAll ConnectionMode mode) {
		Run run = new Run(mode, history);
		run.runFor(DOWN_MILLIS.get(mode) + GRACE_MILLIS, (node) -> false);
		assertThat(run.membership.view().members())
			.allMatch((member) -> member.connectedAt() == null || !run.announces(member.name()));
	}

	@Property(tries = 300)
	void nodeThatNeverAnnouncesItselfShouldStayUpWhileItsLinkIsOpen(@ForAll("histories") List<Step> history) {
		Run run = new Run(ConnectionMode.DISTRIBUTION, history);
		List<NodeName> linkedWithoutAnnouncing = run.linkedWithoutAnnouncing();
		run.probed.clear();
		run.runFor(3 * LIMITS.forgetAfter().toMillis(), (node) -> false);
		assertThat(run.probed).noneMatch(linkedWithoutAnnouncing::contains);
		assertThat(run.names((member) -> member.state() == NodeState.CONNECTED)).containsAll(linkedWithoutAnnouncing);
		run.closeLinksOfNonAnnouncingNodes();
		assertThat(run.unlinkedNodes()).containsAll(linkedWithoutAnnouncing);
	}

	@Property(tries = 300)
	void earlierDialFailuresShouldNotPreventRedialsToANodeThatKeepsAnnouncing(@ForAll("histories") List<Step> history) {
		Run run = new Run(ConnectionMode.DISTRIBUTION, history);
		run.failAllDials();
		for (NodeName node : run.unlinkedNodes()) {
			run.dials.clear();
			for (long millis = 0; millis <= BACK_OFF_MILLIS; millis += 500) {
				run.after(500);
				run.receiveAnnouncement(node);
				run.tick();
			}
			assertThat(run.dials).containsKey(node);
			run.failAllDials();
		}
	}

	@Property(tries = 300)
	void everyNodeShouldBeLinkedWithinTheMaximumBackOffOnceDialsSucceed(@ForAll("histories") List<Step> history) {
		Run run = new Run(ConnectionMode.DISTRIBUTION, history);
		run.failAllDials();
		List<NodeName> unlinked = run.unlinkedNodes();
		for (long millis = 0; millis <= BACK_OFF_MILLIS; millis += 500) {
			run.after(500);
			unlinked.forEach(run::receiveAnnouncement);
			run.tick();
			run.completeAllDials();
		}
		assertThat(unlinked).allMatch((node) -> run.membership.view().member(node).connectedAt() != null);
	}

	@Property(tries = 300)
	void fullMemberTableShouldAdmitNewNodesOnceItsOldEntriesExpire(@ForAll("histories") List<Step> history,
			@ForAll ConnectionMode mode) {
		Run run = new Run(mode, history);
		run.closeLinksOfNonAnnouncingNodes();
		for (int i = 0; i < 2 * MAX_NODES; i++) {
			run.receiveAnnouncement(NodeName.of("crowd" + i + "@host"));
		}
		run.runFor(FORGOTTEN_MILLIS, (node) -> false);
		for (int i = 0; i < MAX_NODES; i++) {
			assertThat(run.receiveAnnouncement(NodeName.of("newcomer" + i + "@host")))
				.isEqualTo(AnnouncementOutcome.NEWCOMER);
		}
		assertThat(run.receiveAnnouncement(NodeName.of("onetoomany@host")))
			.isEqualTo((mode == ConnectionMode.DISTRIBUTION) ? AnnouncementOutcome.CROWDED : AnnouncementOutcome.FULL);
	}

	@Property(tries = 300)
	void nodeShouldNoLongerBeSuspectedAfterItAnnouncesItself(@ForAll("histories") List<Step> history,
			@ForAll ConnectionMode mode) {
		Run run = new Run(mode, history);
		for (int i = 0; i < 40 && run.suspected().isEmpty(); i++) {
			run.after(500);
			run.tick();
		}
		List<NodeName> suspected = run.suspected();
		suspected.forEach(run::receiveAnnouncement);
		assertThat(run.suspected()).isEmpty();
		run.after(500);
		run.tick();
		assertThat(run.suspected()).noneMatch(suspected::contains);
	}

	@Property(tries = 300)
	void nodeThatKeepsAnnouncingItselfShouldNeverBeMarkedDown(@ForAll("histories") List<Step> history,
			@ForAll ConnectionMode mode) {
		Run run = new Run(mode, history);
		run.membership.view().members().forEach((member) -> run.receiveAnnouncement(member.name()));
		run.downs = 0;
		run.runFor(60_000, (node) -> true);
		assertThat(run.downs).isZero();
	}

	private static NodeName node(int number) {
		return NodeName.of("n" + number + "@host");
	}

	@Provide
	Arbitrary<List<Step>> histories() {
		Arbitrary<Kind> kinds = Arbitraries.frequency(Tuple.of(6, Kind.ANNOUNCEMENT), Tuple.of(4, Kind.TICK),
				Tuple.of(2, Kind.LINK_UP), Tuple.of(1, Kind.LINK_DOWN), Tuple.of(3, Kind.CONNECT_FAILED),
				Tuple.of(1, Kind.CONNECT_REFUSED), Tuple.of(1, Kind.METADATA));
		Arbitrary<NodeName> nodes = Arbitraries.integers().between(1, NODES).map(LivenessPropertyIT::node);
		Arbitrary<Long> delays = Arbitraries.frequencyOf(Tuple.of(8, Arbitraries.longs().between(0, 1500)),
				Tuple.of(1, Arbitraries.longs().between(1500, 60_000)));
		return Combinators.combine(kinds, nodes, delays).as(Step::new).list().ofMaxSize(100);
	}

	enum Kind {

		ANNOUNCEMENT, TICK, LINK_UP, LINK_DOWN, CONNECT_FAILED, CONNECT_REFUSED, METADATA

	}

	/**
	 * One input to the state machine.
	 *
	 * @param kind the type of input
	 * @param node the remote node that the input is about
	 * @param delayMillis the time since the previous input
	 */
	record Step(Kind kind, NodeName node, long delayMillis) {

	}

	/**
	 * Applies a sequence of inputs to a new {@link Membership}. A test can then apply
	 * further inputs through the methods of this class.
	 */
	private static final class Run {

		/**
		 * The nodes with a dial in progress.
		 */
		private final Map<NodeName, Boolean> dials = new HashMap<>();

		/**
		 * The nodes that have sent an announcement since they were added to the
		 * membership table.
		 */
		private final Set<NodeName> announced = new HashSet<>();

		private final Set<NodeName> probed = new HashSet<>();

		private final Membership membership;

		private final boolean links;

		private long millis;

		private int downs;

		Run(ConnectionMode mode, List<Step> history) {
			this.links = mode == ConnectionMode.DISTRIBUTION;
			this.membership = new Membership(new MembershipSettings(mode, INTERVAL, LIMITS, MAX_NODES), new Random(1),
					this::apply, 0);
			history.forEach(this::play);
		}

		private void play(Step step) {
			after(step.delayMillis());
			NodeName node = step.node();
			switch (step.kind()) {
				case ANNOUNCEMENT -> receiveAnnouncement(node);
				case TICK -> tick();
				case LINK_UP -> linkUp(node);
				case LINK_DOWN -> this.membership.linkDown(node, "it closed", now());
				case CONNECT_FAILED -> end(node, true);
				case CONNECT_REFUSED -> end(node, false);
				case METADATA ->
					this.membership.metadataReceived(node, new PublishedMetadata("app", Map.of("key", "value")), now());
			}
			this.announced.removeIf((known) -> this.membership.view().member(known) == null);
		}

		private void apply(Effect effect) {
			if (effect instanceof Effect.Connect connect) {
				this.dials.put(connect.member().name(), true);
			}
			else if (effect instanceof Effect.Probe probe) {
				this.probed.add(probe.member().name());
			}
			else if (effect instanceof Effect.Down) {
				this.downs++;
			}
		}

		private void linkUp(NodeName node) {
			if (this.links) {
				this.dials.remove(node);
				this.membership.linkUp(node, ADDRESS, sendsMetadata(node), false, now());
				this.membership.metadataReceived(node, PublishedMetadata.NONE, now());
			}
		}

		private void end(NodeName node, boolean failed) {
			if (this.dials.remove(node) == null) {
				return;
			}
			if (failed) {
				this.membership.connectFailed(node, "refused", now());
			}
			else {
				this.membership.connectRefused(node, "it came from elsewhere", now());
			}
		}

		/**
		 * Fail every dial in progress. This can take several rounds, because a failed
		 * dial is retried immediately if the node announced itself again during that
		 * dial.
		 */
		void failAllDials() {
			for (int round = 0; !this.dials.isEmpty(); round++) {
				assertThat(round).as("number of immediate redials in a row").isLessThan(2 * NODES);
				List.copyOf(this.dials.keySet()).forEach((node) -> end(node, true));
			}
		}

		void completeAllDials() {
			List.copyOf(this.dials.keySet()).forEach(this::linkUp);
		}

		AnnouncementOutcome receiveAnnouncement(NodeName node) {
			AnnouncementOutcome outcome = this.membership.announcementReceived(node,
					new InetSocketAddress(ADDRESS, 45892), 0, now());
			if (outcome == AnnouncementOutcome.NEWCOMER || outcome == AnnouncementOutcome.KNOWN) {
				this.announced.add(node);
			}
			return outcome;
		}

		List<NodeName> linkedWithoutAnnouncing() {
			return names((member) -> member.connectedAt() != null && !announces(member.name()));
		}

		void closeLinksOfNonAnnouncingNodes() {
			linkedWithoutAnnouncing().forEach((node) -> this.membership.linkDown(node, "it ticks no more", now()));
		}

		boolean announces(NodeName node) {
			return this.announced.contains(node) || sendsMetadata(node);
		}

		private static boolean sendsMetadata(NodeName node) {
			return node.localPart().equals("n1");
		}

		void after(long delay) {
			this.millis += delay;
		}

		void tick() {
			this.membership.receiverPolled(now());
			this.membership.tick(now());
		}

		void runFor(long duration, Predicate<NodeName> keepsAnnouncing) {
			long end = this.millis + duration;
			for (; this.millis < end; this.millis += 250) {
				tick();
				failAllDials();
				for (Member member : this.membership.view().members()) {
					if (keepsAnnouncing.test(member.name()) && this.millis % 1500 < 250
							&& member.connectedAt() != null) {
						receiveAnnouncement(member.name());
					}
				}
			}
			tick();
		}

		List<NodeName> unlinkedNodes() {
			return names((member) -> member.connectedAt() == null);
		}

		List<NodeName> suspected() {
			return names((member) -> member.state() == NodeState.SUSPECTED);
		}

		private List<NodeName> names(Predicate<Member> wanted) {
			return new ArrayList<>(this.membership.view().members().stream().filter(wanted).map(Member::name).toList());
		}

		private long now() {
			return Duration.ofMillis(this.millis).toNanos();
		}

	}

}
