package io.macula.gossip.leader.election;

import java.util.Objects;

import io.macula.gossip.NodeName;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs each change of ticket, vote and lead, and each skipped call, at level DEBUG. Used
 * under the election's lock.
 */
final class ElectionLog {

	private final Log logger;

	private @Nullable NodeName leader;

	ElectionLog(Log logger) {
		this.logger = logger;
	}

	void claimChanged(Claim before, Claim after) {
		if (!this.logger.isDebugEnabled()) {
			return;
		}
		if (after.ticket() != before.ticket()) {
			this.logger
				.debug(after.hasTicket() ? "Took ticket " + after.ticket() : "Dropped ticket " + before.ticket());
		}
		NodeName candidate = after.vote().candidate();
		if (!Objects.equals(candidate, before.vote().candidate())) {
			this.logger.debug((candidate != null) ? "Voting for " + candidate
					: "Withdrew the vote for " + before.vote().candidate());
		}
		if (after.leading() != before.leading()) {
			this.logger.debug(after.leading() ? "Took the lead" : "Released the lead, so a successor may start");
		}
	}

	void leaderIs(@Nullable NodeName leader) {
		if (!Objects.equals(leader, this.leader) && this.logger.isDebugEnabled()) {
			this.logger.debug((leader != null) ? "The leader is " + leader : "There is no leader");
		}
		this.leader = leader;
	}

	/**
	 * A call was skipped. If neither flag explains that, the job runs elsewhere.
	 */
	void skipped(String job, boolean leading, boolean repetition) {
		if (this.logger.isDebugEnabled()) {
			this.logger.debug("Skipped %s, because %s".formatted(job, reason(leading, repetition)));
		}
	}

	private String reason(boolean leading, boolean repetition) {
		if (!leading) {
			return "this instance is not the leader (leader: %s)".formatted(Objects.toString(this.leader, "none"));
		}
		return repetition ? "this run has already happened" : "a previous leader may still be running it";
	}

}
