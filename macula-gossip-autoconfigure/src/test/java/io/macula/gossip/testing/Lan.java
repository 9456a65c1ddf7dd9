package io.macula.gossip.testing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An isolated LAN of virtual hosts on this machine. See {@code hosts.sh}.
 */
public class Lan implements AutoCloseable {

	private static final String SCRIPT = Project.ROOT.resolve("macula-gossip-autoconfigure/src/test/scripts/hosts.sh")
		.toString();

	private static final AtomicInteger count = new AtomicInteger();

	private final String prefix = newPrefix();

	private final Thread hook = new Thread(this::deleteAll);

	/**
	 * Make a LAN.
	 * @param hosts how many hosts it has
	 * @param options options of the script, such as {@code --ipv6}
	 */
	public Lan(int hosts, String... options) {
		Runtime.getRuntime().addShutdownHook(this.hook);
		try {
			List<String> arguments = new ArrayList<>(List.of(String.valueOf(hosts)));
			arguments.addAll(Arrays.asList(options));
			run("up", arguments.toArray());
		}
		catch (RuntimeException ex) {
			deleteAll();
			throw ex;
		}
	}

	/**
	 * Run a command of the script.
	 * @param command the command
	 * @param arguments its arguments
	 * @return what it printed
	 */
	public final String run(String command, Object... arguments) {
		ChildProcess.Result result = script(this.prefix, command,
				Arrays.stream(arguments).map(String::valueOf).toList());
		if (result.status() != 0) {
			throw new IllegalStateException(result.output());
		}
		return result.output();
	}

	/**
	 * Return the command that runs another one on a host.
	 * @param host the number of the host
	 * @return the prefix of a command line
	 */
	public final List<String> command(int host) {
		return List.of("bash", SCRIPT, this.prefix, "exec", String.valueOf(host));
	}

	@Override
	public void close() {
		deleteAll();
		Runtime.getRuntime().removeShutdownHook(this.hook);
	}

	private void deleteAll() {
		ChildProcess.Result result = script(this.prefix, "down", List.of());
		if (result.status() != 0) {
			throw new IllegalStateException(result.output());
		}
	}

	private static String newPrefix() {
		return "gossip-" + ProcessHandle.current().pid() + "-" + count.incrementAndGet();
	}

	private static ChildProcess.Result script(String prefix, String command, List<String> arguments) {
		List<String> line = new ArrayList<>(List.of("bash", SCRIPT, prefix, command));
		line.addAll(arguments);
		return ChildProcess.run(line);
	}

	/**
	 * Checks that this machine can create virtual hosts.
	 */
	public static final class Possible implements Need {

		@Override
		public Optional<String> missing() {
			ChildProcess.Result result = script(newPrefix(), "check", List.of());
			return (result.status() == 0) ? Optional.empty()
					: Optional.of("several hosts on one machine: " + result.output().strip());
		}

	}

}
