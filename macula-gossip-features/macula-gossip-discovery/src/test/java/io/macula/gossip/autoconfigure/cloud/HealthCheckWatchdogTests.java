package io.macula.gossip.autoconfigure.cloud;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.routing.Rotation;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HealthCheckWatchdog}.
 */
@ExtendWith(OutputCaptureExtension.class)
class HealthCheckWatchdogTests {

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private final Rotation rotation = new Rotation(Set.of(), () -> {
	});

	private final HealthCheckWatchdog watchdog = new HealthCheckWatchdog("readiness", this.rotation);

	@Test
	void whenHealthCheckBlocksFor30SecondsShouldMarkInstanceUnhealthy(CapturedOutput output) {
		this.watchdog.begun(0);
		this.watchdog.poll(9 * SECOND);
		assertThat(output).doesNotContain("has not answered");
		this.watchdog.poll(10 * SECOND);
		assertThat(output).contains("'readiness' has not answered");
		this.watchdog.poll(29 * SECOND);
		this.watchdog.answered(29 * SECOND);
		this.watchdog.poll(100 * SECOND);
		assertThat(this.rotation.has(Rotation.Reason.UNHEALTHY)).isFalse();
		this.watchdog.begun(100 * SECOND);
		this.watchdog.poll(130 * SECOND);
		assertThat(this.rotation.has(Rotation.Reason.UNHEALTHY)).isTrue();
		assertThat(output).containsOnlyOnce("has not answered");
	}

	@Test
	@Tag("slow")
	void whenBlockedHealthCheckReturnsShouldMarkInstanceHealthyAgain() {
		CompletableFuture<String> answer = new CompletableFuture<>();
		AtomicInteger checks = new AtomicInteger();
		HealthGroupMonitor monitor = new HealthGroupMonitor("readiness", Duration.ofMillis(10),
				(group) -> (checks.incrementAndGet() > 2) ? answer.join() : "UP", this.rotation);
		try {
			monitor.start();
			Awaitility.await().until(() -> this.rotation.has(Rotation.Reason.UNHEALTHY));
			answer.complete("UP");
			Awaitility.await().until(() -> !this.rotation.has(Rotation.Reason.UNHEALTHY));
		}
		finally {
			monitor.destroy();
		}
	}

}
