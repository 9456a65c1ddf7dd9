package io.macula.gossip.distribution.epmd;

import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.RequiresBeam;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Runs {@link EpmdSuite} against Erlang/OTP's epmd, to verify that the suite's
 * expectations are correct.
 */
@RequiresBeam
class RealEpmdSuiteIT extends EpmdSuite {

	private RealEpmd epmd;

	private int port;

	@BeforeEach
	void start() throws Exception {
		this.port = Loopback.freePort();
		this.epmd = RealEpmd.start(this.port);
	}

	@AfterEach
	void stop() {
		this.epmd.close();
	}

	@Override
	int port() {
		return this.port;
	}

}
