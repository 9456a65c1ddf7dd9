package io.macula.gossip.concurrent;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OwnedThreads}.
 */
@ExtendWith(OutputCaptureExtension.class)
class OwnedThreadsTests {

	@Test
	void timerShouldRunTheNextTaskWhenATaskThrows(CapturedOutput output) throws Exception {
		long begun = System.nanoTime();
		ScheduledThreadPoolExecutor timer = new OwnedThreads(Thread::new).timer("test-timer");
		try {
			Runnable failing = () -> {
				throw new NoClassDefFoundError("gone");
			};
			timer.schedule(failing, 0, TimeUnit.SECONDS);
			CountDownLatch next = new CountDownLatch(1);
			timer.schedule(next::countDown, 0, TimeUnit.SECONDS);
			assertThat(next.await(10, TimeUnit.SECONDS)).isTrue();
			Awaitility.await().until(() -> output.getAll().contains("A task of 'test-timer' failed"));
			assertThat(output).contains("java.lang.NoClassDefFoundError: gone");
			assertThat(ThreadFaults.recentFailure(begun)).startsWith("Thread 'test-timer' failed: ");
		}
		finally {
			timer.shutdownNow();
		}
	}

}
