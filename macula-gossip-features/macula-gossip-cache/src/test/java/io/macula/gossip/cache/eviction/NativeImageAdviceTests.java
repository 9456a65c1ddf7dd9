package io.macula.gossip.cache.eviction;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.cache.key.KeyPattern;
import io.macula.gossip.cache.marks.ChangeLog;
import io.macula.gossip.support.conversion.MissingHints;
import io.macula.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Test;

import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the warnings about missing reflection hints. A system property makes Spring treat
 * the child JVM as a native image.
 */
class NativeImageAdviceTests {

	@Test
	void shouldSuggestReflectionHintOnlyForKeyClassesThatLackOne() {
		String output = ChildProcess
			.run(ChildProcess.java("-Dorg.graalvm.nativeimage.imagecode=runtime", Program.class.getName()))
			.output();
		assertThat(output).containsPattern("key needs a hint.*@RegisterReflectionForBinding")
			.containsOnlyOnce("drops more than its entry")
			.doesNotContain("equals", "Hinted");
	}

	public static final class Program {

		public static void main(String[] arguments) throws InterruptedException {
			// The starter does not support cache keys that are records with a custom
			// equals(). In a native image, it attributes any unsupported record to a
			// missing reflection hint. This record therefore triggers the hint warning.
			record Sku(int number) {

				@Override
				public boolean equals(Object other) {
					return other instanceof Sku sku && sku.number == this.number;
				}

				@Override
				public int hashCode() {
					return this.number;
				}

			}
			Cache cache = new ConcurrentMapCache("prices");
			List.of(1, 2).forEach((number) -> cache.put(new Sku(number), "old"));
			EvictionQueues queues = new EvictionQueues(new Statistics(), new ChangeLog());
			queues.add(List.of(cache), KeyPattern.encode(new NativeImageAdviceTests.Sku(1)), null);
			queues.awaitIdle(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
			queues.close();
			MissingHints.check(new Hinted());
		}

	}

	record Sku(int number) {
	}

	record Hinted() {
	}

}
