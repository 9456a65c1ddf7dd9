package io.macula.gossip.integration.claims;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The recipe of {@code claims.md}.
 */
@Component
class Exports {

	@Autowired
	JdbcClient jdbc;

	@Autowired
	TransactionTemplate transactions;

	@Autowired
	GossipClusterService cluster;

	@Autowired
	Leadership leadership;

	@Autowired
	Source source;

	@Value("${exports.expiry:30s}")
	Duration expiry;

	@LeaderOnly
	@Scheduled(fixedDelay = 1000)
	void work() {
		inTransaction(this::claim).ifPresent(this::export);
	}

	private Optional<Claim> claim() {
		return this.jdbc.sql("""
				UPDATE export SET owner = ?, number = number + 1, expires = now() + ?::interval
				WHERE id = (SELECT id FROM export WHERE done < items AND expires < now()
					ORDER BY expires LIMIT 1 FOR UPDATE SKIP LOCKED)
				RETURNING id, number, done, items""")
			.params(this.cluster.getNodeName().value(), this.expiry.toString())
			.query(Claim.class)
			.optional();
	}

	private void export(Claim claim) {
		for (int next = claim.done(); next < claim.items() && this.leadership.isLeader(); next++) {
			int item = next;
			String line = this.source.read(claim.id(), item);
			if (!inTransaction(() -> write(claim, item, line))) {
				return; // another worker has taken over
			}
		}
	}

	private boolean write(Claim claim, int item, String line) {
		// Checks the number, and locks the row against a takeover until the commit
		int renewed = this.jdbc
			.sql("UPDATE export SET done = ?, expires = now() + ?::interval WHERE id = ? AND number = ?")
			.params(item + 1, this.expiry.toString(), claim.id(), claim.number())
			.update();
		if (renewed == 0) {
			return false;
		}
		this.jdbc.sql("INSERT INTO export_row VALUES (?, ?, ?)").params(claim.id(), item, line).update();
		return true;
	}

	private <T> T inTransaction(Supplier<T> work) {
		return this.transactions.execute((status) -> {
			// Without it, a frozen worker keeps the row locked
			this.jdbc.sql("SET LOCAL idle_in_transaction_session_timeout = " + this.expiry.toMillis()).update();
			return work.get();
		});
	}

	record Claim(long id, long number, int done, int items) {
	}

	interface Source {

		String read(long export, int item);

	}

}
