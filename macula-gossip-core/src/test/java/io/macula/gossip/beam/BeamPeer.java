package io.macula.gossip.beam;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Project;

/**
 * A real Erlang or Elixir node on 127.0.0.1 that runs {@code gossip_peer.erl}. The node
 * announces itself and dials the nodes that it discovers. It does not start EPMD, so the
 * test must start a JVM node with an embedded EPMD.
 * <p>
 * The node prints {@code up <name>} or {@code down <name>} for each membership change,
 * {@code => <value>} for each expression that the test sends, and {@code got <message>}
 * for each message that it receives.
 */
final class BeamPeer extends ChildProcess {

	private BeamPeer(Path directory, Settings settings, String... command) {
		super(Beam.command(settings.epmdPort, command).directory(compiled(directory).toFile()));
	}

	static BeamPeer erlang(Path directory, String name, Settings settings) {
		return erlang(directory, name, settings, settings.call("gossip_peer", "start"));
	}

	/**
	 * Start a node that accepts links, but does not gossip until it reads a line of
	 * input.
	 */
	static BeamPeer erlangThatWaits(Path directory, String name, Settings settings) {
		return erlang(directory, name, settings, "io:get_line(\"\"), " + settings.call("gossip_peer", "start"));
	}

	private static BeamPeer erlang(Path directory, String name, Settings settings, String program) {
		Beam.awaitEpmd(settings.epmdPort);
		return new BeamPeer(directory, settings, "erl", "-noshell", "-name", name, "-setcookie", settings.cookie,
				"-start_epmd", "false", "-epmd_port", String.valueOf(settings.epmdPort), "-kernel",
				"inet_dist_use_interface", "{127,0,0,1}", "-pa", ".", "-eval", program);
	}

	/**
	 * Start a BEAM node on the given host of the test network. The node uses {@code hush}
	 * as its secret. It resolves host names with the {@code inetrc} file in the given
	 * directory.
	 */
	static BeamPeer onHost(Path directory, HostLan lan, int host, String... options) {
		List<String> command = new ArrayList<>(lan.command(host));

		command.addAll(List.of("env", "ERL_INETRC=inetrc", "erl", "-noshell", "-setcookie", "cookie", "-start_epmd",
				"false", "-pa", "."));
		command.addAll(List.of(options));
		command.addAll(List.of("-eval",
				"gossip_peer:start(macula, {230,1,1,251}, 45892, <<\"hush\">>, {10,77,0," + host + "}, 1)."));
		return new BeamPeer(directory, new Settings("macula", "230.1.1.251", 45892, "hush", "cookie", 4369),
				command.toArray(String[]::new));
	}

	static BeamPeer elixir(Path directory, String name, Settings settings) {
		Beam.awaitEpmd(settings.epmdPort);
		return new BeamPeer(directory, settings, "elixir", "--name", name, "--cookie", settings.cookie, "--erl",
				"-start_epmd false -epmd_port " + settings.epmdPort + " -kernel inet_dist_use_interface {127,0,0,1}",
				"-pa", ".", "-e", ":erlang.apply(:gossip_peer, :start, " + settings.elixir() + ")");
	}

	/**
	 * Return the {@code up} and {@code down} lines that this BEAM node has printed about
	 * the given node, in order.
	 */
	List<String> seen(String node) {
		return lines().stream().filter((line) -> line.equals("up " + node) || line.equals("down " + node)).toList();
	}

	private static Path compiled(Path directory) {
		if (!Files.exists(directory.resolve("gossip_peer.beam"))) {
			String source = Project.ROOT.resolve("tests/fixtures/src/main/erlang/gossip_peer.erl")
				.toAbsolutePath()
				.toString();
			ChildProcess.Result result = ChildProcess
				.run(new ProcessBuilder("erlc", source).directory(directory.toFile()));
			if (result.status() != 0) {
				throw new IllegalStateException(result.output());
			}
		}
		return directory;
	}

	/**
	 * The gossip and connection settings of a BEAM node.
	 */
	record Settings(String format, String group, int port, String secret, String cookie, int epmdPort) {

		private String call(String module, String function) {
			return module + ":" + function + "(" + this.format + ", {" + this.group.replace('.', ',') + "}, "
					+ this.port + ", " + (this.secret.isEmpty() ? "none" : "<<\"" + this.secret + "\">>") + ").";
		}

		private String elixir() {
			return "[:" + this.format + ", {" + this.group.replace('.', ',') + "}, " + this.port + ", "
					+ (this.secret.isEmpty() ? ":none" : "\"" + this.secret + "\"") + "]";
		}

	}

}
