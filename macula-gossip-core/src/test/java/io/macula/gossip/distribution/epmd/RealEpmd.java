package io.macula.gossip.distribution.epmd;

import java.io.IOException;

import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.ChildProcess;
import org.awaitility.Awaitility;

/**
 * Erlang/OTP's {@code epmd}, run as a child process.
 */
final class RealEpmd extends ChildProcess {

	private RealEpmd(int port) {
		super(Beam.command(port, "epmd"));
	}

	/**
	 * Start an epmd and wait until it responds.
	 * @param port the port to listen on
	 * @return the running epmd
	 */
	static RealEpmd start(int port) throws Exception {
		RealEpmd epmd = new RealEpmd(port);
		Awaitility.await("the epmd process responds to requests").until(() -> {
			try {
				return EpmdNames.at(port).isEmpty();
			}
			catch (IOException ex) {
				return false;
			}
		});
		return epmd;
	}

}
