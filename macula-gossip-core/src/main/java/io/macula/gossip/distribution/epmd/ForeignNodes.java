package io.macula.gossip.distribution.epmd;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Tracks the nodes of other programs that are registered with the embedded EPMD. They do
 * not expect an EPMD that stops with this application, so the operator is warned. Owned
 * by the server thread.
 */
final class ForeignNodes {

	private static final Log logger = LogFactory.getLog(EmbeddedEpmd.class);

	/**
	 * Tools such as {@code rabbitmqctl} register under a new name each time.
	 */
	private static final int WARNINGS_PER_MINUTE = 10;

	private static final String FIX = "Run 'epmd -daemon' before this application starts, or set macula.gossip.distribution.embedded-epmd=false.";

	private final int port;

	private final Set<String> names = new LinkedHashSet<>();

	private long warningsSince = System.nanoTime();

	private int warnings;

	ForeignNodes(int port) {
		this.port = port;
	}

	void registered(String name) {
		this.names.add(name);
		warn("The Erlang node '%s' registered with this application's embedded EPMD on port %d. It will not be reachable for new connections after this application stops. %s"
			.formatted(name, this.port, FIX));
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

	void closing() {
		if (!this.names.isEmpty()) {
			logger.warn(
					"The embedded EPMD on port %d is stopping while the Erlang nodes %s are registered. They are not reachable for new connections until an EPMD runs again: run 'epmd -daemon' now. %s"
						.formatted(this.port, this.names, FIX));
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
