package io.macula.gossip.service.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LearnedPeers}.
 */
class LearnedPeersTests {

	private static final NodeName SEED = NodeName.of("seed@10.0.0.1");

	private static final long MINUTE = Duration.ofMinutes(1).toNanos();

	private final LearnedPeers peers = new LearnedPeers(3, Duration.ofSeconds(30));

	@Test
	void whenReportedPeersExceedTheLimitShouldIgnoreTheExtraPeers() {
		this.peers.reported(SEED, IntStream.range(2, 20).mapToObj(LearnedPeersTests::member).toList(), 0);
		assertThat(targets(0)).hasSize(3);
	}

	@Test
	void peerShouldBeKeptAsLongAsAConnectedNodeReportsIt() {
		this.peers.reported(SEED, List.of(member(2)), 0);
		this.peers.review(List.of(), Set.of(SEED), 60 * MINUTE);
		assertThat(targets(60 * MINUTE)).containsExactly(member(2).address());
		this.peers.reported(SEED, List.of(), 60 * MINUTE);
		this.peers.review(List.of(), Set.of(SEED), 61 * MINUTE);
		assertThat(this.peers.list(61 * MINUTE)).isEmpty();
	}

	@Test
	void unreachableMemberShouldBeContactedLessOftenAndForgottenAfterADay() {
		markUnreachable(member(2));
		this.peers.review(List.of(), Set.of(), 10 * MINUTE);
		assertThat(IntStream.range(0, 2 * LearnedPeers.SLOW_ROUNDS).map((round) -> targets(10 * MINUTE).size()).sum())
			.isEqualTo(2);
		this.peers.review(List.of(), Set.of(), LearnedPeers.KEEP_UNREACHABLE.toNanos());
		assertThat(this.peers.list(LearnedPeers.KEEP_UNREACHABLE.toNanos())).isEmpty();
	}

	@Test
	void unreachableMemberShouldBeForgottenWhenAnotherNodeTakesItsAddress() {
		markUnreachable(member(2));
		MemberAddress successor = new MemberAddress(NodeName.of("next@10.0.0.2"), member(2).address(), 0);
		this.peers.review(List.of(successor), Set.of(), MINUTE);
		assertThat(this.peers.list(MINUTE)).containsExactly(successor);
	}

	@Test
	void newPeerShouldReplaceAnUnreachableMemberWhenTheListIsFull() {
		IntStream.range(2, 5).forEach((host) -> markUnreachable(member(host)));
		this.peers.reported(SEED, List.of(member(9)), MINUTE);
		assertThat(this.peers.list(MINUTE)).hasSize(3).contains(member(9));
	}

	@Test
	void whenMemberSendsAUnicastShouldSkipTheNextAnnouncementToThatMember() {
		this.peers.review(List.of(member(2)), Set.of(), 0);
		this.peers.unicastReceived(member(2).node());
		assertThat(targets(0)).isEmpty();
		assertThat(targets(0)).hasSize(1);
	}

	private void markUnreachable(MemberAddress member) {
		this.peers.review(List.of(member), Set.of(), 0);
		this.peers.down(member.node(), true, 0);
	}

	private Set<InetSocketAddress> targets(long now) {
		Set<InetSocketAddress> targets = new HashSet<>();
		this.peers.addTargets(targets, now);
		return targets;
	}

	private static MemberAddress member(int host) {
		return new MemberAddress(NodeName.of("n@10.0.0." + host), new InetSocketAddress("10.0.0." + host, 45892), 0);
	}

	@Test
	void whenAddressIsReusedByAnotherClusterShouldForgetIt() {
		LearnedPeers peers = new LearnedPeers(10, Duration.ofSeconds(30));
		InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 45892);
		MemberAddress vanished = new MemberAddress(NodeName.of("production@host"), address, 0);
		MemberAddress foreign = new MemberAddress(NodeName.of("staging@host"), address, 0);
		peers.review(List.of(vanished), Set.of(vanished.node()), 0);
		peers.down(vanished.node(), true, 0);
		peers.review(List.of(), Set.of(), 0);
		assertThat(peers.list(0)).containsExactly(vanished);
		peers.exclude(foreign.node(), address);
		peers.reported(NodeName.of("older@host"), List.of(foreign), 0);
		assertThat(peers.list(0)).isEmpty();
	}

}
