package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Consul agent, whose membership events are parsed from its log. Each agent has its own
 * loopback address, and the first is the server. The start command launches the agent. An
 * event's time is when the driver reads the log line.
 */
final class ConsulAgent extends NodeProcess {

	private static final Pattern MEMBER = Pattern.compile(".* serf: EventMember(Join|Leave|Failed): (n\\d+) .*");

	ConsulAgent(String name, List<String> command) {
		super(name, command);
	}

	/**
	 * Return Consul as a compared system.
	 * @param program the Consul executable
	 * @param directory the parent of the agents' data directories
	 */
	static ComparedSystem system(Path program, Path directory) {
		return new ComparedSystem("consul", "Consul", (index, basePort) -> command(program, directory, index, basePort),
				(basePort) -> List.of(), ConsulAgent::new);
	}

	private static List<String> command(Path program, Path directory, int index, int basePort) {
		String address = "127.0.0." + index;
		List<String> command = new ArrayList<>(
				List.of("sh", "-c", "echo ready; read start && exec setpriv --pdeathsig KILL \"$@\"", "sh",
						program.toString(), "agent", "-node=n" + index, "-bind=" + address, "-client=" + address,
						"-data-dir=" + directory.resolve("consul-" + basePort + "-" + index),
						"-hcl=disable_update_check=true"));
		command.addAll((index == 1) ? List.of("-server", "-bootstrap-expect=1")
				: List.of("-retry-join=127.0.0.1", "-retry-interval=1s"));
		return command;
	}

	@Override
	public void command(String command) throws IOException {
		tell(command);
		if (command.equals("start")) {
			super.command(command);
		}
		else {
			terminate();
		}
	}

	@Override
	synchronized void line(String line) {
		Matcher member = MEMBER.matcher(line);
		if (line.equals("ready")) {
			tell(line);
		}
		else if (line.equals("==> Consul agent running!")) {
			tell("started");
		}
		else if (member.matches()) {
			tell((member.group(1).equals("Join") ? "up " : "down ") + member.group(2));
		}
		super.line(line);
	}

	private void tell(String what) {
		happened(what, System.nanoTime());
	}

}
