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
 * Feeds hostile inputs to every parser that has a fuzz test. The inputs are generated
 * without a fuzzer. Each input must be parsed within {@link #MAX_PARSE_TIME}.
 */
@Timeout(value = 3, unit = TimeUnit.HOURS)
@Tag("slow")
@ExtendWith(EpmdWarningsOff.class)
class HostileInputIT {

	/**
	 * Number of hostile inputs that each parser is given.
	 */
	private static final long INPUTS_PER_PARSER = Long.getLong("gossip.inputs", 1000);

	private static final boolean LONG_RUN = INPUTS_PER_PARSER >= 1_000_000;

	/**
	 * Maximum time to parse one input. The limit is 1 ms if the test is configured with
	 * at least a million inputs per parser. An ordinary build allows 20 ms, because the
	 * build machine may be busy.
	 */
	private static final Duration MAX_PARSE_TIME = Duration.ofMillis(LONG_RUN ? 1 : 20);

	private static final Duration LIMIT = LONG_RUN ? Duration.ofHours(2) : Duration.ofMinutes(2);

	@Test
	void everyParserShouldHandleHostileInputWithinTheTimeLimit() throws Exception {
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
			HostileInputs inputs = new HostileInputs(target, seed, INPUTS_PER_PARSER);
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
				throw new AssertionError("Parsing did not finish in time: " + each.getKey(), ex);
			}
		}
		threads.shutdown();
		assertThat(slowest).allMatch((slow) -> slow.nanos() < MAX_PARSE_TIME.toNanos());
	}

}
