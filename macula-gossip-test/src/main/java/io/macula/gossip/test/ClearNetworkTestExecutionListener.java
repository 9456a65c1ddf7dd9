package io.macula.gossip.test;

import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Removes the simulated nodes after each test, because the next test may share the
 * application context.
 */
class ClearNetworkTestExecutionListener implements TestExecutionListener {

	@Override
	public void afterTestMethod(TestContext testContext) {
		if (testContext.hasApplicationContext()) {
			testContext.getApplicationContext()
				.getBeanProvider(GossipTestNetwork.class)
				.ifAvailable(GossipTestNetwork::clear);
		}
	}

}
