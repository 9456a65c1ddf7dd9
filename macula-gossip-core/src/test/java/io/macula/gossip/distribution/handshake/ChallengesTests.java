package io.macula.gossip.distribution.handshake;

import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Challenges}. A node must never respond to one of its own outstanding
 * challenges.
 */
class ChallengesTests {

	private final Challenges challenges = new Challenges();

	@Test
	void whenOwnChallengeIsOutstandingShouldRejectItAsRelayed() {
		int ours = this.challenges.issue();
		assertThatExceptionOfType(HandshakeException.class).isThrownBy(() -> this.challenges.check(ours))
			.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.RELAYED));
		assertThatCode(() -> this.challenges.check(ours + 1)).doesNotThrowAnyException();
		this.challenges.end(ours);
		assertThatCode(() -> this.challenges.check(ours)).doesNotThrowAnyException();
	}

}
