package io.macula.gossip.distribution.epmd;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Tracks the nodes of other programs that are registered with the embedded EPMD. They do
 * not expect an EPMD that stops with this application, so they are left with a daemon.
 * Owned by the server thread.
 */
final class ForeignNodes {

	private static final Log logger = LogFactory.getLog(EmbeddedEpmd.class);

	private static final int WARNINGS_PER_MINUTE = 10;

	private static final String FIX = "Run 'epmd -daemon' before this application starts, or set macula.gossip.distribution.embedded-epmd=false.";

	private final int port;

	private final Set<String> names = new LinkedHashSet<>();

	private long warningsSince = System.nanoTime();

	private int warnings;

	private boolean used;

	ForeignNodes(int port) {
		this.port = port;
	}

	void registered(String name) {
		this.names.add(name);
		if (!this.used) {
			this.used = true;
			logger.info("This node serves EPMD, Erlang's port mapper, on TCP port %d, and the Erlang node '%s' uses it."
				.formatted(this.port, LogText.sanitize(name)));
		}
	}

	void unregistered(String name) {
		this.names.remove(name);
	}

	boolean isEmpty() {
		return this.names.isEmpty();
	}

	void refused(String command) {
		warn("Refused 'epmd %s': the EPMD on port %d is embedded in this application and stops only with it. %s"
			.formatted(command, this.port, FIX));
	}

	/**
	 * Start the daemon if a node needs it. Called once the port is released.
	 */
	void handOverTo(EpmdDaemon daemon) {
		if (this.names.isEmpty()) {
			return;
		}
		String nodes = LogText.sanitize(this.names.toString());
		try {
			daemon.start();
			logger.info("Started 'epmd -daemon' on port %d for the Erlang nodes %s".formatted(this.port, nodes));
		}
		catch (IOException ex) {
			logger.warn(
					"Failed to start 'epmd -daemon' on port %d: %s. The Erlang nodes %s are not reachable for new connections until you run it. Put epmd on this application's PATH, or set macula.gossip.distribution.embedded-epmd=false."
						.formatted(this.port, LogText.messageOf(ex), nodes));
		}
	}

	private void warn(String message) {
		if (System.nanoTime() - this.warningsSince >= TimeUnit.MINUTES.toNanos(1)) {
			this.warningsSince = System.nanoTime();
			this.warnings = 0;
		}
		if (this.warnings < WARNINGS_PER_MINUTE) {
			this.warnings++;
			logger.warn(message);
		}
	}

}
