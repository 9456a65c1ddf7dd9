package io.macula.gossip.distribution.handshake;

import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Challenges}. An attacker without the cookie could send a node's own
 * challenge back to that node to obtain the correct response. A node must therefore
 * refuse to answer its own pending challenges.
 */
class ChallengesTests {

	private final Challenges challenges = new Challenges();

	@Test
	void nodeShouldRejectItsOwnChallengeWhenItIsRelayedBack() {
		int ours = this.challenges.issue();
		assertThatExceptionOfType(HandshakeException.class).isThrownBy(() -> this.challenges.check(ours))
			.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.RELAYED));
		assertThatCode(() -> this.challenges.check(ours + 1)).doesNotThrowAnyException();
		this.challenges.end(ours);
		assertThatCode(() -> this.challenges.check(ours)).doesNotThrowAnyException();
	}

}
