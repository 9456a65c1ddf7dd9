package io.macula.gossip.distribution.epmd;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Erlang/OTP's {@code epmd -daemon}, which an Erlang node would have started if the
 * embedded EPMD had not held the port. Immutable.
 */
final class EpmdDaemon {

	/**
	 * Less than a stop waits for the embedded EPMD.
	 */
	private static final Duration START_TIMEOUT = Duration.ofMillis(1500);

	private static final Duration POLL = Duration.ofMillis(5);

	private final int port;

	private final List<String> command;

	/**
	 * Describe a daemon.
	 * @param program the program, which is looked up on the {@code PATH}
	 * @param port its port
	 * @param addresses its addresses, or none for its default
	 */
	EpmdDaemon(String program, int port, Collection<InetAddress> addresses) {
		List<String> command = new ArrayList<>(List.of(program, "-daemon", "-port", String.valueOf(port)));
		if (!addresses.isEmpty()) {
			command.add("-address");
			command.add(addresses.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(",")));
		}
		this.port = port;
		this.command = List.copyOf(command);
	}

	/**
	 * Start the daemon, and wait until the port is served.
	 * @throws IOException if it is not installed or does not listen in time
	 */
	void start() throws IOException {
		ProcessBuilder builder = new ProcessBuilder(this.command).redirectOutput(Redirect.DISCARD)
			.redirectError(Redirect.DISCARD);
		// The daemon outlives the application, and must not keep its secrets
		builder.environment()
			.keySet()
			.removeIf((name) -> !name.matches("(?i)ERL_EPMD_.*|PATH|LD_LIBRARY_PATH|SystemRoot"));
		builder.start().getOutputStream().close();
		long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
		while (true) {
			try (Socket socket = new Socket()) {
				socket.connect(new InetSocketAddress("127.0.0.1", this.port), (int) START_TIMEOUT.toMillis());
				return;
			}
			catch (IOException ex) {
				if (System.nanoTime() - deadline >= 0) {
					throw ex;
				}
				LockSupport.parkNanos(POLL.toNanos());
			}
		}
	}

}
