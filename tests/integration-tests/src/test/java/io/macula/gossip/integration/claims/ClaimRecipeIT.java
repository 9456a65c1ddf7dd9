package io.macula.gossip.integration.claims;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.LoopbackApplications;
import io.macula.gossip.testing.Postgres;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the recipe of {@code claims.md} with PostgreSQL and three processes. Advisory
 * locks stop the worker at chosen items, so each fault happens at a known point.
 */
@Tag("slow")
class ClaimRecipeIT {

	private static final int ITEMS = 1000;

	/** The worker has checked that it leads, and has no transaction. */
	private static final int READING = 1;

	/** The worker has locked the export's row, and has not committed. */
	private static final int WRITING = 2;

	private static final Gate FREEZE = new Gate(READING, 200);

	private static final Gate FREEZE_WITH_LOCK = new Gate(WRITING, 400);

	private static final Gate CRASH = new Gate(WRITING, 600);

	private static final Gate STOP = new Gate(READING, 800);

	private final List<ApplicationProcess> workers = new ArrayList<>();

	private JdbcClient jdbc;

	@Test
	void manualShouldShowTheTestedCode() throws IOException {
		String source = Files.readString(Path.of("src/test/java", Exports.class.getName().replace('.', '/') + ".java"));
		assertThat(snippet("java")).isEqualToNormalizingNewlines(source.substring(source.indexOf("@Component")));
	}

	@Test
	@Requires(Unix.class)
	@Requires(Postgres.Installed.class)
	void whenWorkersFreezeCrashAndStopShouldWriteEachRowOnce(@TempDir Path directory) throws Exception {
		try (Postgres postgres = new Postgres(directory);
				SingleConnectionDataSource session = new SingleConnectionDataSource(postgres.url(), true)) {
			this.jdbc = JdbcClient.create(session);
			createTablesAndGates();
			startWorkers(postgres);
			this.jdbc.sql("INSERT INTO export (id, items) VALUES (1, ?)").param(ITEMS).update();
			freezeUntilTakeover(FREEZE, FREEZE_WITH_LOCK);
			freezeUntilTakeover(FREEZE_WITH_LOCK, CRASH);
			awaitWorkerAt(CRASH).kill();
			open(CRASH);
			ApplicationProcess stopped = stopAt(STOP);
			Awaitility.await().until(() -> number("SELECT done FROM export") == ITEMS);
			assertThat(owner().name()).as("the worker that finished").isNotEqualTo(stopped.name());
			assertThat(this.jdbc.sql("SELECT item FROM export_row ORDER BY item").query(Integer.class).list())
				.containsExactlyElementsOf(IntStream.range(0, ITEMS).boxed().toList());
		}
		finally {
			this.workers.forEach(ApplicationProcess::close);
		}
	}

	private void createTablesAndGates() throws IOException {
		this.jdbc.sql(snippet("sql")).update();
		this.jdbc
			.sql("""
					CREATE FUNCTION gate() RETURNS trigger LANGUAGE plpgsql
						AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(%d, NEW.item); RETURN NEW; END';
					CREATE TRIGGER gate BEFORE INSERT ON export_row FOR EACH ROW EXECUTE FUNCTION gate()"""
				.formatted(WRITING))
			.update();
		for (Gate gate : List.of(FREEZE, FREEZE_WITH_LOCK, CRASH, STOP)) {
			number("SELECT 1 FROM pg_advisory_lock(?, ?)", gate.step(), gate.item());
		}
	}

	private void startWorkers(Postgres postgres) {
		List<String> command = ChildProcess.java("-XX:+UseSerialGC", "-Xmx128m", Worker.class.getName(),
				"--spring.application.name=exports", "--macula.gossip.leader.enabled=true", "--exports.expiry=2s",
				"--spring.datasource.url=" + postgres.url(), "--spring.data.jpa.repositories.enabled=false",
				"--spring.autoconfigure.exclude=" + String.join(",",
						"org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
						"org.springframework.boot.integration.autoconfigure.IntegrationAutoConfiguration",
						"org.springframework.boot.quartz.autoconfigure.QuartzAutoConfiguration",
						"org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration",
						"org.springframework.boot.data.redis.autoconfigure.DataRedisReactiveAutoConfiguration"));
		new LoopbackApplications().common().forEach((property) -> command.add("--" + property));
		IntStream.range(0, 3).forEach((i) -> this.workers.add(new ApplicationProcess(command)));
		awaitOneLeader();
	}

	private void freezeUntilTakeover(Gate gate, Gate next) {
		ApplicationProcess frozen = awaitWorkerAt(gate);
		frozen.signal("STOP");
		open(gate);
		assertThat(awaitWorkerAt(next).name()).as("the worker after the takeover").isNotEqualTo(frozen.name());
		frozen.signal("CONT");
		Awaitility.await("the end of the thawed worker's run").until(() -> frozen.ask("working").equals("false"));
		assertThat(number("SELECT count(*) FROM export_row")).as("rows after the thaw").isEqualTo(next.item());
		awaitOneLeader();
	}

	private ApplicationProcess stopAt(Gate gate) throws InterruptedException {
		ApplicationProcess worker = awaitWorkerAt(gate);
		int revocations = worker.printed("revoked").size();
		worker.signal("TERM");
		Awaitility.await().until(() -> worker.printed("revoked").size() > revocations);
		open(gate);
		worker.awaitExit();
		return worker;
	}

	private void awaitOneLeader() {
		Awaitility.await().untilAsserted(() -> {
			String leader = this.workers.get(0).ask("leader");
			for (ApplicationProcess worker : this.workers) {
				assertThat(worker.ask("members")).isEqualTo("3");
				assertThat(worker.ask("leader")).isEqualTo(leader).isNotEqualTo("none");
			}
		});
	}

	private ApplicationProcess awaitWorkerAt(Gate gate) {
		Awaitility.await("a worker at " + gate)
			.until(() -> number(
					"SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted AND classid = ? AND objid = ?",
					gate.step(), gate.item()) > 0);
		return owner();
	}

	private ApplicationProcess owner() {
		String owner = this.jdbc.sql("SELECT owner FROM export").query(String.class).single();
		return this.workers.stream().filter((worker) -> worker.name().equals(owner)).findFirst().orElseThrow();
	}

	private void open(Gate gate) {
		number("SELECT 1 FROM pg_advisory_unlock(?, ?)", gate.step(), gate.item());
	}

	private int number(String query, Object... parameters) {
		return this.jdbc.sql(query).params(parameters).query(Integer.class).single();
	}

	private static String snippet(String language) throws IOException {
		return Files.readString(Project.ROOT.resolve("docs/claims.md")).split("```" + language + "\\R")[1]
			.split("```")[0];
	}

	private record Gate(int step, int item) {
	}

}
