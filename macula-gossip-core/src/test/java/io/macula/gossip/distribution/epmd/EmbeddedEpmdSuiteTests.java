package io.macula.gossip.distribution.epmd;

import java.util.List;

import io.macula.gossip.net.ListeningScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Runs {@link EpmdSuite} against an {@link EmbeddedEpmd} that serves only the local host.
 */
class EmbeddedEpmdSuiteTests extends EpmdSuite {

	private EmbeddedEpmd epmd;

	@BeforeEach
	void start() throws Exception {
		this.epmd = EmbeddedEpmd.start(0, List.of(), new ListeningScope((address) -> false), EpmdLimits.defaults());
	}

	@AfterEach
	void stop() {
		this.epmd.close();
	}

	@Override
	int port() {
		return this.epmd.getPort();
	}

}
