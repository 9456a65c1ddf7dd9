package io.macula.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.macula.gossip.distribution.epmd.EpmdWarningsOff;
import io.macula.gossip.testing.HostileInputs;
import io.macula.gossip.testing.Seed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.ReflectionSupport;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What each fuzz test reads, read without the fuzzer: nothing takes a parser long.
 */
@Timeout(value = 3, unit = TimeUnit.HOURS)
@Tag("slow")
@ExtendWith(EpmdWarningsOff.class)
class HostileInputTests {

	/**
	 * How many inputs each parser reads.
	 */
	private static final long EACH = Long.getLong("gossip.inputs", 1000);

	private static final boolean LONG_FORM = EACH >= 1_000_000;

	/**
	 * A millisecond is promised, and asserted in the long form; a build may be on a
	 * machine that does other things as well.
	 */
	private static final Duration MOST = Duration.ofMillis(LONG_FORM ? 1 : 20);

	private static final Duration LIMIT = LONG_FORM ? Duration.ofHours(2) : Duration.ofMinutes(2);

	@Test
	void whenInputIsHostileShouldParseInBoundedTime() throws Exception {
		List<Class<?>> targets = ReflectionSupport.findAllClassesInPackage("io.macula.gossip", (type) -> true,
				(name) -> name.endsWith("FuzzTests"));
		assertThat(targets).hasSize(14);
		int seed = Seed.of(getClass());
		ExecutorService threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors(), (task) -> {
			Thread thread = new Thread(task);
			thread.setDaemon(true);
			return thread;
		});
		Map<HostileInputs, Future<HostileInputs.Slowest>> running = new LinkedHashMap<>();
		for (Class<?> target : targets) {
			HostileInputs inputs = new HostileInputs(target, seed, EACH);
			running.put(inputs, threads.submit(() -> {
				HostileInputs.Slowest slowest = inputs.call();
				System.out.println(slowest);
				return slowest;
			}));
		}
		List<HostileInputs.Slowest> slowest = new ArrayList<>();
		for (Map.Entry<HostileInputs, Future<HostileInputs.Slowest>> each : running.entrySet()) {
			try {
				slowest.add(each.getValue().get(LIMIT.toSeconds(), TimeUnit.SECONDS));
			}
			catch (TimeoutException ex) {
				throw new AssertionError("It has not ended: " + each.getKey(), ex);
			}
		}
		threads.shutdown();
		assertThat(slowest).allMatch((slow) -> slow.nanos() < MOST.toNanos());
	}

}
