package io.macula.gossip.service.diagnostics;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Registration}, which tracks whether this node is registered with EPMD.
 */
class RegistrationTests {

	private final Registration registration = new Registration(Duration.ofMillis(1500), true, false);

	@Test
	void briefEpmdOutageShouldNotBeReported() {
		this.registration.unregistered("the connection to EPMD ended", false, 0);
		assertThat(this.registration.takeUnreportedProblem(millis(9))).isNull();
		assertThat(this.registration.problem(millis(9))).isNull();
		assertThat(this.registration.registered())
			.as("no recovery is reported, because the brief EPMD outage was never reported")
			.isFalse();
		assertThat(this.registration.takeUnreportedProblem(millis(5000))).isNull();
	}

	@Test
	void longEpmdOutageShouldBeReportedOnlyOnce() {
		this.registration.unregistered("the connection to EPMD ended", false, 0);
		this.registration.unregistered("EPMD does not answer", false, millis(1000));
		assertThat(this.registration.takeUnreportedProblem(millis(2000))).contains("not registered with EPMD",
				"EPMD does not answer");
		assertThat(this.registration.takeUnreportedProblem(millis(2001))).isNull();
		assertThat(this.registration.problem(millis(9000))).isNotNull();
		assertThat(this.registration.registered()).isTrue();
		assertThat(this.registration.problem(millis(9001))).isNull();
		assertThat(this.registration.registered()).isFalse();
	}

	@Test
	void nameRefusedByEpmdShouldCountAsTakenWhileAnotherNodeAnnouncesIt() {
		this.registration.duplicateNameReceived(0);
		assertThat(this.registration.isNameTaken(0))
			.as("a duplicate announcement alone does not mark the node name as taken")
			.isFalse();
		this.registration.unregistered("the name is taken", true, millis(1000));
		assertThat(this.registration.isNameTaken(millis(2799)))
			.as("the node name is marked as taken after EPMD refuses to register it")
			.isTrue();
		assertThat(this.registration.isNameTaken(millis(2800)))
			.as("the node name is considered free again 1.8 s after EPMD refused to register it")
			.isFalse();
		this.registration.duplicateNameReceived(millis(3000));
		this.registration.unregistered("EPMD does not answer", false, millis(3500));
		assertThat(this.registration.isNameTaken(millis(7499))).isTrue();
		assertThat(this.registration.problem(millis(7499))).startsWith("Another node on this host");
		assertThat(this.registration.isNameTaken(millis(7500))).isFalse();
		this.registration.duplicateNameReceived(millis(8000));
		assertThat(this.registration.isNameTaken(millis(8000))).isTrue();
		this.registration.registered();
		assertThat(this.registration.isNameTaken(millis(8000))).isFalse();
	}

	@Test
	void briefEpmdOutageShouldNotBeReportedWhenEpmdIsOptional() {
		Registration optional = new Registration(Duration.ofMillis(1500), true, true);
		optional.unregistered("the connection to EPMD ended", false, 0);
		assertThat(optional.takeUnreportedLimitation(millis(1999))).isNull();
		assertThat(optional.registered())
			.as("no recovery is reported, because the brief outage of the optional EPMD was never reported")
			.isFalse();
	}

	@Test
	void whenEpmdIsOptionalShouldReportAProblemOnlyIfEpmdRefusesTheNodeName() {
		Registration optional = new Registration(Duration.ofMillis(1500), true, true);
		optional.unregistered("EPMD closed the connection", false, 0);
		assertThat(optional.problem(millis(2000))).isNull();
		assertThat(optional.takeUnreportedLimitation(millis(2000))).contains("EPMD closed the connection");
		assertThat(optional.takeUnreportedLimitation(millis(2001))).isNull();
		optional.unregistered("the name is taken", true, millis(3000));
		assertThat(optional.takeUnreportedProblem(millis(3000))).startsWith("Another node on this host");
		assertThat(optional.limitation(millis(3000))).isNull();
	}

	private static long millis(int millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
