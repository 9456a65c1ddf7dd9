package io.macula.gossip.contract.transaction;

/**
 * The ways to use the {@link Database}, each with its own transaction manager.
 */
enum Access {

	JDBC, JPA, R2DBC

}
