package io.macula.gossip.distribution.epmd;

import org.jspecify.annotations.Nullable;

/**
 * A node's registration with an EPMD, which lasts as long as its TCP connection (ERTS
 * User's Guide, "Distribution Protocol", sections "Register a Node in EPMD" and
 * "Unregister a Node from EPMD"). Thread-safe.
 */
public final class EpmdRegistration implements AutoCloseable {

	private final long creation;

	private final EpmdExchange exchange;

	/**
	 * Create an instance.
	 * @param creation the number that distinguishes this registration from earlier ones
	 * of the same name, 0 to 4294967295; an EPMD older than OTP 23 assigns 1 to 3
	 * @param exchange the connection
	 */
	EpmdRegistration(long creation, EpmdExchange exchange) {
		this.creation = creation;
		this.exchange = exchange;
	}

	public long creation() {
		return this.creation;
	}

	/**
	 * Block until the registration ends. Only one thread may call this.
	 * @return why it was lost, or {@code null} if {@link #close()} ended it
	 */
	@Nullable EpmdException awaitEnd() {
		return this.exchange.awaitEnd();
	}

	/**
	 * Unregister the name from EPMD. Idempotent.
	 */
	@Override
	public void close() {
		this.exchange.close();
	}

}
