package io.macula.gossip.contract.cache;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.LoopbackApplications;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an instance that is killed, or paused until the other one declares it down, so
 * that it receives no eviction.
 */
@Tag("slow")
@Requires(Unix.class)
class FrozenInstanceContractIT {

	private static final int KEYS = 40;

	private static final String NAMES = "macula.gossip.cache.names=keys";

	@Test
	void firstReadsAfterTheThawShouldNotAcceptARevokedKey() throws InterruptedException {
		try (LoopbackApplications applications = new LoopbackApplications();
				ApplicationProcess frozen = launch(applications)) {
			ApplicationContext writer = applications.start("orders", ApiKeys.class, NAMES);
			GossipClusterService service = Cluster.service(writer);
			frozen.name();
			Awaitility.await().until(() -> service.getTrustedNodes().size() == 2);
			for (int key = 0; key < KEYS; key++) {
				awaitCached(frozen, key);
			}
			frozen.signal("STOP");
			Awaitility.await().until(() -> service.getTrustedNodes().size() == 1);
			ClusterCaches caches = writer.getBean(ClusterCaches.class);
			IntStream.range(0, KEYS).forEach((key) -> caches.evict("keys", key));
			assertThat(caches.flush().join()).isEmpty();
			int earlier = frozen.printed("=").size();
			IntStream.range(0, KEYS).forEach((key) -> frozen.writeLine(key + " revoked"));
			frozen.signal("CONT");
			for (int key = 0; key < KEYS; key++) {
				frozen.awaitLine((line) -> line.startsWith("> = "));
			}
			assertThat(frozen.printed("=").stream().skip(earlier)).as("answers to the requests that waited")
				.containsOnly("revoked");
			awaitCached(frozen, KEYS);
		}
	}

	@ParameterizedTest
	@CsvSource({ "KILL, false", "STOP, true" })
	void successorShouldClearTheCachesOnlyIfTheLostInstanceMayHaveLivedOn(String signal, boolean cleared)
			throws InterruptedException {
		try (LoopbackApplications applications = new LoopbackApplications();
				ApplicationProcess lost = launch(applications)) {
			ApplicationContext reader = applications.start("orders", ApiKeys.class, NAMES);
			GossipClusterService service = Cluster.service(reader);
			Cache cache = reader.getBean(CacheManager.class).getCache("keys");
			Awaitility.await().until(() -> service.getTrustedNodes().size() == 2);
			cache.get(1, () -> "before the loss");
			lost.signal(signal);
			Awaitility.await().until(() -> cache.get(1) == null && ((Map<?, ?>) cache.getNativeCache()).isEmpty());
			cache.get(1, () -> "after the loss");
			ClusterCaches successor = applications.start("orders", ApiKeys.class, NAMES).getBean(ClusterCaches.class);
			Awaitility.await().until(() -> service.getTrustedNodes().size() == 2);
			cache.get(2, () -> "marker");
			Awaitility.await().until(() -> {
				successor.evict("keys", 2);
				return cache.get(2) == null;
			});
			assertThat(cache.get(1) == null).as("the cache is cleared again").isEqualTo(cleared);
		}
	}

	private static void awaitCached(ApplicationProcess instance, int key) {
		VersionedInstance.await(() -> {
			instance.ask(key + " valid");
			return instance.ask(key + " valid-again").equals("valid");
		});
	}

	private static ApplicationProcess launch(LoopbackApplications applications) {
		List<String> command = ChildProcess.java(ApiKeys.class.getName(), "--" + NAMES);
		applications.common().forEach((property) -> command.add("--" + property));
		return new ApplicationProcess(command);
	}

	/**
	 * Answers each line {@code <key> <row>} with the cached state of the key. A miss
	 * loads {@code row}. The key decides on the way to read.
	 */
	@EnableAutoConfiguration
	@EnableCaching
	public static class ApiKeys {

		@Cacheable(cacheNames = "keys", key = "#key")
		public String read(int key, String row) {
			return row;
		}

		@Cacheable(cacheNames = "keys", key = "#key", sync = true)
		public String readSynchronized(int key, String row) {
			return row;
		}

		public static void main(String[] args) {
			ApplicationContext context = SpringApplication.run(ApiKeys.class, args);
			ApiKeys keys = context.getBean(ApiKeys.class);
			Cache cache = context.getBean(CacheManager.class).getCache("keys");
			System.out.println("> started " + Cluster.service(context).getNodeName());
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach((line) -> {
				int key = Integer.parseInt(line.split(" ")[0]);
				String row = line.split(" ")[1];
				String state = switch (key % 3) {
					case 0 -> keys.read(key, row);
					case 1 -> keys.readSynchronized(key, row);
					default -> cache.get(key, () -> row);
				};
				System.out.println("> = " + state);
			});
		}

	}

}
