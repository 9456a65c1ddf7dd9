package io.macula.gossip.contract.shortage;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.testing.ThreadShortage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts instances that can run out of threads. A feature's own threads stay, so its work
 * continues during the shortage. Other work for which no thread can start is kept, and
 * runs once and in order when one can. The log says so once.
 */
@ExtendWith(OutputCaptureExtension.class)
abstract class AbstractShortageContract {

	/** Below the timeouts of a handover and of a shutdown phase. */
	static final Duration RECOVERY = Duration.ofSeconds(15);

	final Cluster cluster = Cluster.onLoopback();

	final ThreadShortage shortage = new ThreadShortage();

	@AfterEach
	void close() {
		this.shortage.end();
		this.cluster.close();
	}

	/**
	 * Start an instance whose pools are subject to the shortage.
	 */
	ConfigurableApplicationContext limited(Supplier<ConfigurableApplicationContext> start) {
		return Cluster.withThreads(this.shortage, start);
	}

	void endAfterFailureOf(String thread) {
		this.shortage.awaitFailure(thread);
		this.shortage.end();
	}

	static void assertCalls(List<String> calls, String... expected) {
		Awaitility.await()
			.atMost(RECOVERY)
			.during(Duration.ofMillis(300))
			.untilAsserted(() -> assertThat(calls).containsExactly(expected));
	}

	static void assertLoggedOnce(CapturedOutput output) {
		assertThat(shortageWarnings(output)).hasSize(1);
	}

	static void assertNothingWaited(CapturedOutput output) {
		assertThat(shortageWarnings(output)).isEmpty();
	}

	private static List<String> shortageWarnings(CapturedOutput output) {
		return Warnings.in(output).stream().filter((line) -> line.contains("Failed to start a thread")).toList();
	}

}
