package io.macula.gossip.integration.deployment;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Seed;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Deploys three instances of {@link Shop} on separate hosts, and applies restarts and
 * faults in a seeded random order. By default, each kind of restart or fault occurs once.
 * To repeat them, set the system property {@code gossip.deployment.minutes} to the number
 * of minutes that the test should run.
 */
@Requires(Lan.Possible.class)
@Tag("slow")
class DeploymentIT {

	private static final int INSTANCES = 3;

	private static final int DATABASE_HOST = 4;

	private static final String DATABASE = "jdbc:h2:tcp://10.77.0.4/mem:shop;DB_CLOSE_DELAY=-1;USER=sa;"
			+ "INIT=create table if not exists price_change (item int)\\;create index if not exists items on price_change (item)";

	/**
	 * How long to wait after a fault. It exceeds the HTTP client timeouts, so that all
	 * requests that began during the fault have ended.
	 */
	private static final Duration RECOVERY = Duration.ofSeconds(6);

	private final Random random = new Random(Seed.of(getClass()));

	private final History history = new History();

	private final ShopProcess[] shops = new ShopProcess[INSTANCES];

	private Lan lan;

	private int schedulerThreads;

	private int version = 1;

	private int minimumNodes = 2;

	@ParameterizedTest
	@ValueSource(ints = { 6, 1 })
	@Timeout(value = 2, unit = TimeUnit.HOURS)
	void clusterShouldReportAllMissedEventsAndJobsWhenInstancesRestartOrFail(int schedulerThreads) throws Exception {
		this.schedulerThreads = schedulerThreads;
		long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("gossip.deployment.minutes", 0));
		try (Lan hosts = new Lan(DATABASE_HOST); ChildProcess database = startDatabase(hosts)) {
			this.lan = hosts;
			database.awaitLine((line) -> line.contains("TCP server running"));
			deploy();
			assertConsistentAfterWritesStop();
			do {
				List<Change> changes = new ArrayList<>(List.of(Change.values()));
				Collections.shuffle(changes, this.random);
				for (Change change : changes) {
					apply(change);
					assertConsistentAfterWritesStop();
				}
			}
			while (System.nanoTime() - end < 0);
			this.history.assertNoRequestFailedWithoutAFault();
			this.history.assertTheJobRanOnOneInstanceAtATime();
			this.history.assertTheLongJobNeverOverlapped();
			this.history.assertEveryMissedRunWasReported();
			this.history.assertEachLeaderRanTheStartUpTaskOnce();
			this.history.assertTheDailyJobFollowedTheRule();
			this.history.assertEveryEventWasReceivedOrReported();
			assertThat(this.history.processes()).allSatisfy(
					(shop) -> assertThat(shop.log()).doesNotContain("keeps announcing itself", "Refused a datagram"));
			assertThat(this.history.counts()).containsKeys("request", "orderly handovers", "events reported as missed",
					"runs that outlasted a handover");
		}
		finally {
			System.out.println(this.history.counts());
			this.history.processes().forEach(ShopProcess::close);
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, 2", "true, 1", "false, 1" })
	@Timeout(300)
	void hostThatIsCutOffShouldRunNoJobAndReleaseNobody(boolean leader, int minimumNodes) throws Exception {
		this.schedulerThreads = 6;
		this.minimumNodes = minimumNodes;
		try (Lan hosts = new Lan(DATABASE_HOST); ChildProcess database = startDatabase(hosts)) {
			this.lan = hosts;
			database.awaitLine((line) -> line.contains("TCP server running"));
			deploy();
			int index = (leader() + (leader ? 0 : 1)) % INSTANCES;
			ShopProcess cut = this.shops[index];
			hosts.run("partition", index + 1, "1 2 3".replace(String.valueOf(index + 1), ""));
			Awaitility.await().until(() -> cut.log().contains("it may be cut off"));
			hold(RECOVERY);
			int runs = cut.reports("job-begin").size();
			hold(RECOVERY);
			assertThat(cut.reports("job-begin")).as("runs on the host that is cut off").hasSize(runs);
			hosts.run("heal");
			awaitAgreement();
			hold(RECOVERY.plusSeconds(2));
			assertThat(cut.printed("released")).isEmpty();
			assertThat(Stream.of(this.shops).flatMap((shop) -> shop.printed("released").stream()))
				.containsExactly(cut.name());
		}
		finally {
			this.history.processes().forEach(ShopProcess::close);
		}
	}

	private static ChildProcess startDatabase(Lan lan) {
		return new ChildProcess(
				Stream
					.concat(lan.command(DATABASE_HOST).stream(),
							ChildProcess
								.java("-Dh2.bindAddress=10.77.0.4", "org.h2.tools.Server", "-tcp", "-tcpAllowOthers",
										"-ifNotExists")
								.stream())
					.toList());
	}

	/**
	 * Start the instances. Requests may fail during start-up, because the three JVMs
	 * compete for the CPU. Record the start-up as a fault period, so that the test
	 * tolerates those failures.
	 */
	private void deploy() throws InterruptedException {
		long begun = System.nanoTime();
		start(0).name();
		IntStream.range(1, INSTANCES).forEach(this::start);
		awaitAgreement();
		this.history.fault(begun, System.nanoTime());
	}

	private void apply(Change change) throws Exception {
		this.history.count(change.name().toLowerCase(Locale.ROOT), 1);
		int index = (change == Change.RESTART_DURING_A_LONG_JOB || this.random.nextBoolean()) ? leader()
				: this.random.nextInt(INSTANCES);
		System.out.println(Instant.now() + " " + change + " of " + this.shops[index].name());
		if (change == Change.ROLLING_RESTART) {
			this.version++;
			for (int i = 0; i < INSTANCES; i++) {
				restart((index + i) % INSTANCES);
			}
			ShopProcess leader = this.shops[leader()];
			Awaitility.await()
				.untilAsserted(
						() -> assertThat(leader.printed("migrated")).containsExactly(String.valueOf(this.version)));
			return;
		}
		if (change == Change.RESTART_DURING_A_LONG_JOB) {
			ShopProcess leader = this.shops[index];
			leader.ask("slow");
			Awaitility.await().until(() -> !leader.reports("export-slow").isEmpty());
			restart(index);
			return;
		}
		long begun = System.nanoTime();
		inject(change, index);
		awaitAgreement();
		hold(RECOVERY);
		// Start the fault period 1 s early, because the fault also affects requests and
		// jobs that were already in progress
		this.history.fault(begun - TimeUnit.SECONDS.toNanos(1), System.nanoTime());
	}

	private void restart(int index) throws InterruptedException {
		ShopProcess old = this.shops[index];
		// Send a signal, because Process.destroy would close the output that the test
		// still needs to read
		old.signal("TERM");
		old.awaitExit();
		List<ShopProcess> others = Stream.of(this.shops).filter((shop) -> shop != old).toList();
		Awaitility.await("each remaining instance receives the stopped instance's last event or reports it as missed")
			.untilAsserted(() -> others.forEach((shop) -> History.assertUpToDate(shop, old)));
		start(index);
		awaitAgreement();
	}

	private void inject(Change fault, int index) throws InterruptedException {
		int host = index + 1;
		switch (fault) {
			case CRASH -> {
				this.shops[index].kill();
				start(index);
			}
			case PAUSE -> {
				this.shops[index].signal("STOP");
				hold(Duration.ofSeconds(1 + this.random.nextInt(9)));
				this.shops[index].signal("CONT");
			}
			case PARTITION -> partition(host, "1 2 3".replace(String.valueOf(host), ""));
			default -> partition(host, String.valueOf((host + this.random.nextInt(2)) % INSTANCES + 1));
		}
	}

	private void partition(int host, String others) {
		this.lan.run("partition", host, others);
		hold(Duration.ofSeconds(7 + this.random.nextInt(6)));
		this.lan.run("heal");
	}

	private void assertConsistentAfterWritesStop() throws InterruptedException {
		for (ShopProcess shop : this.shops) {
			shop.ask("quiet");
		}
		for (ShopProcess shop : this.shops) {
			Awaitility.await().untilAsserted(() -> {
				assertThat(shop.ask("stale")).as(() -> "number of stale cache entries\n" + shop.log()).isEqualTo("0");
				Stream.of(this.shops).forEach((sender) -> History.assertUpToDate(shop, sender));
			});
			this.history.count("cache entries compared", Shop.ITEMS);
		}
		for (ShopProcess shop : this.shops) {
			shop.ask("write");
		}
	}

	private ShopProcess start(int index) {
		this.shops[index] = new ShopProcess(this.lan, index + 1, DATABASE, this.version, this.schedulerThreads,
				this.minimumNodes);
		this.history.started(this.shops[index]);
		return this.shops[index];
	}

	private void awaitAgreement() throws InterruptedException {
		List<String> names = Stream.of(this.shops).map(ShopProcess::name).toList();
		Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
			String leader = this.shops[0].ask("leader");
			for (ShopProcess shop : this.shops) {
				assertThat(shop.ask("ready")).as(shop::log).isEqualTo(String.valueOf(INSTANCES));
				assertThat(shop.ask("leader")).as(shop::log).isEqualTo(leader).isIn(names);
			}
		});
		this.history.agreed();
		// A new instance does not receive events published before it joined. Make each
		// instance publish again, so that every instance has each sender's latest event.
		for (ShopProcess shop : this.shops) {
			shop.ask("publish");
		}
	}

	private int leader() throws InterruptedException {
		return Math.max(0, Stream.of(this.shops).map(ShopProcess::name).toList().indexOf(this.shops[0].ask("leader")));
	}

	private void hold(Duration time) {
		Awaitility.await("all instance processes keep running")
			.during(time)
			.atMost(time.plusMinutes(1))
			.until(() -> Stream.of(this.shops).allMatch(ShopProcess::isAlive));
	}

	private enum Change {

		ROLLING_RESTART, RESTART_DURING_A_LONG_JOB, CRASH, PAUSE, PARTITION, PARTIAL_PARTITION

	}

}
