package io.macula.gossip.beam;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.macula.gossip.NodeName;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.ChildProcess;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An Elixir node that evaluates code sent by a test. It loads the real Phoenix.PubSub
 * from the directory in the system property {@code gossip.test.phoenix}. If that property
 * is not set, it uses the minimal substitute in {@code pubsub.exs}.
 */
final class ElixirNode extends ChildProcess {

	private static final String SCRIPTS = "src/test/resources/io/macula/gossip/beam/";

	ElixirNode(NodeName name, int epmdPort) throws InterruptedException {
		super(Beam.command(Beam.awaitEpmd(epmdPort), command(name)));
		awaitLine((line) -> line.equals("=> up"));
	}

	private static List<String> command(NodeName name) {
		List<String> command = new ArrayList<>(List.of("elixir", "--name", name.value(), "--cookie", "shared", "--erl",
				"-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"));
		Optional.ofNullable(System.getProperty("gossip.test.phoenix"))
			.ifPresent((ebin) -> command.addAll(List.of("-pa", ebin)));
		command.addAll(List.of("-r", SCRIPTS + "pubsub.exs", SCRIPTS + "node.exs"));
		return command;
	}

	String eval(String code) throws InterruptedException {
		writeLine(code);
		return awaitLine((line) -> line.startsWith("=> ")).substring(3);
	}

	void await(String code, String expected) {
		Awaitility.await().untilAsserted(() -> assertThat(eval(code)).as(this::toString).isEqualTo(expected));
	}

}
