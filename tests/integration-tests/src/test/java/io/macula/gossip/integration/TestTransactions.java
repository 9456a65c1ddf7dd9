package io.macula.gossip.integration;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs code in a Spring transaction that has no resource.
 */
final class TestTransactions extends AbstractPlatformTransactionManager {

	static void commit(Runnable work) {
		new TransactionTemplate(new TestTransactions()).executeWithoutResult((status) -> work.run());
	}

	static void rollBack(Runnable work) {
		new TransactionTemplate(new TestTransactions()).executeWithoutResult((status) -> {
			work.run();
			status.setRollbackOnly();
		});
	}

	@Override
	protected Object doGetTransaction() {
		return this;
	}

	@Override
	protected void doBegin(Object transaction, TransactionDefinition definition) {
	}

	@Override
	protected void doCommit(DefaultTransactionStatus status) {
	}

	@Override
	protected void doRollback(DefaultTransactionStatus status) {
	}

}
