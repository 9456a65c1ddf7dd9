package io.macula.gossip.contract.cache;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.LoopbackApplications;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Seed;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with random reads and changes that an instance and one of the previous release
 * keep each other fresh, in each store.
 */
@Requires(Baseline.class)
@Tag("slow")
class BaselineFreshnessContractIT {

	private static final List<String> CHANGES = List.of("put", "put", Way.DIRECT_EVICT.name(), Way.CACHE_EVICT.name(),
			Way.CACHE_EVICT_ALL.name());

	@Test
	void readShouldSeeEachChangeOfEitherRelease() throws InterruptedException {
		int seed = Seed.of(getClass());
		Random random = new Random(seed);
		List<String> common = new LoopbackApplications().common();
		try (ApplicationProcess baseline = new ApplicationProcess(ApplicationProcess.javaWith(Baseline.classPath(),
				Stream.concat(Stream.of(VersionedProcess.class.getName()), common.stream()).toArray(String[]::new)));
				Versions versions = new Versions()) {
			VersionedInstance current = new VersionedInstance(VersionedInstance.Launcher.with(common), versions);
			try (ConfigurableApplicationContext context = current.context) {
				baseline.name();
				Awaitility.await().until(() -> Cluster.service(context).getTrustedNodes().size() == 2);
				for (Subject subject : VersionedInstance.SUBJECTS) {
					// The baseline takes a put of one cached Integer under two keys for a
					// load
					int[] rows = { 1000, 2000 };
					for (int step = 0; step < 60; step++) {
						int id = random.nextInt(rows.length);
						String operation = (random.nextInt(3) == 0) ? CHANGES.get(random.nextInt(CHANGES.size()))
								: "read";
						// Some changes put an equal value
						rows[id] += (operation.equals("read") || random.nextInt(4) == 0) ? 0 : 1;
						String command = "%s %s %d %d".formatted(operation, subject, id, rows[id]);
						assertThat(
								random.nextBoolean() ? baseline.ask(command) : VersionedProcess.run(current, command))
							.as("%s, with seed %d", command, seed)
							.isEqualTo(String.valueOf(rows[id]));
					}
				}
			}
		}
	}

}
