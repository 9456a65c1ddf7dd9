package io.macula.gossip.distribution.handshake;

import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Challenges}. A node must never answer a challenge that it has sent
 * itself and that is still unanswered. Otherwise a peer without the cookie could obtain
 * the answer from the node.
 */
class ChallengesTests {

	private final Challenges challenges = new Challenges();

	@Test
	void shouldRejectOurOwnPendingChallengeAsARelayAttack() {
		int ours = this.challenges.issue();
		assertThatExceptionOfType(HandshakeException.class).isThrownBy(() -> this.challenges.check(ours))
			.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.RELAYED));
		assertThatCode(() -> this.challenges.check(ours + 1)).doesNotThrowAnyException();
		this.challenges.end(ours);
		assertThatCode(() -> this.challenges.check(ours)).doesNotThrowAnyException();
	}

}
