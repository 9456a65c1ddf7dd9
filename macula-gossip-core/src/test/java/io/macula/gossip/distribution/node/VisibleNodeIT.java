package io.macula.gossip.distribution.node;

import io.macula.gossip.NodeName;
import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a Java node does not disrupt Erlang/OTP's cluster-wide services, such as
 * {@code global}, {@code pg} and multicalls. The Java node joins as a visible node, which
 * means that Erlang lists it in {@code nodes()}. These services contact every node in
 * that list.
 */
@RequiresBeam
@Timeout(120)
class VisibleNodeIT {

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private int epmdPort;

	private TestNode java;

	private BeamNode b;

	private BeamNode c;

	@BeforeEach
	void start() throws Exception {
		this.epmdPort = Loopback.freePort();
		this.java = TestNode.start(this.epmdPort, "java@127.0.0.1",
				(options) -> options.links((links) -> links.setHidden(false)));
		this.b = beam("b");
		this.c = beam("c");
		this.java.connect("b@127.0.0.1");
		assertThat(this.java.next()).isEqualTo("up b@127.0.0.1 visible");
		this.java.connect("c@127.0.0.1");
		assertThat(this.java.next()).isEqualTo("up c@127.0.0.1 visible");
		this.b.awaitLink("java@127.0.0.1");
		this.c.awaitLink("java@127.0.0.1");
		assertThat(this.b.eval("net_adm:ping('c@127.0.0.1')")).isEqualTo("pong");
	}

	@AfterEach
	void stop() throws Exception {
		this.java.close();
		this.b.close();
		this.c.close();
	}

	@Test
	void erlangShouldTreatTheJavaNodeAsAVisibleNode() throws Exception {
		assertThat(this.b.eval("lists:sort(nodes())")).isEqualTo("['c@127.0.0.1','java@127.0.0.1']");
		assertThat(this.b.eval("nodes(hidden)")).isEqualTo("[]");
		this.b.eval("net_kernel:monitor_nodes(true)");
		this.java.close();
		assertThat(this.b.eval("receive Message -> Message after 10000 -> none end"))
			.isEqualTo("{nodedown,'java@127.0.0.1'}");
	}

	@Test
	void visibleJavaNodeShouldNotBlockErlangGlobalNameRegistrationOrLocks() throws Exception {
		assertThat(evalWithTimeout(this.b, "global:sync()")).isEqualTo("ok");
		assertThat(evalWithTimeout(this.c, "global:sync()")).isEqualTo("ok");
		assertThat(evalWithTimeout(this.b, "global:register_name(one, whereis(init))")).isEqualTo("yes");
		assertThat(evalWithTimeout(this.c, "node(global:whereis_name(one))")).isEqualTo("'b@127.0.0.1'");
		assertThat(evalWithTimeout(this.c, "global:register_name(one, whereis(user))")).isEqualTo("no");
		assertThat(evalWithTimeout(this.c, "global:trans({lock, self()}, fun() -> done end)")).isEqualTo("done");
		assertThat(evalWithTimeout(this.b, "global:unregister_name(one)")).isEqualTo("ok");
		assertThat(evalWithTimeout(this.c, "global:whereis_name(one)")).isEqualTo("undefined");
	}

	@Test
	void visibleJavaNodeShouldNotPreventErlangNodesFromJoining() throws Exception {
		assertThat(evalWithTimeout(this.b, "global:register_name(one, whereis(init))")).isEqualTo("yes");
		try (BeamNode d = beam("d")) {
			assertThat(d.eval("net_adm:ping('java@127.0.0.1')")).isEqualTo("pong");
			assertThat(d.eval("net_adm:ping('b@127.0.0.1')")).isEqualTo("pong");
			assertThat(evalWithTimeout(d, "global:sync()")).isEqualTo("ok");
			assertThat(evalWithTimeout(d, "node(global:whereis_name(one))")).isEqualTo("'b@127.0.0.1'");
			Awaitility.await("node d is linked to the three other nodes")
				.until(() -> d.eval("lists:sort(nodes())").equals("['b@127.0.0.1','c@127.0.0.1','java@127.0.0.1']"));
		}
	}

	@Test
	void disconnectingFromOneErlangNodeShouldLeaveTheOtherLinksOpen() throws Exception {
		assertThat(evalWithTimeout(this.b, "global:sync()")).isEqualTo("ok");
		this.java.node().disconnect(B, "for the test");
		assertThat(this.java.next()).isEqualTo("down b@127.0.0.1: for the test");
		Awaitility.await("node b no longer lists the Java node")
			.until(() -> this.b.eval("nodes()").equals("['c@127.0.0.1']"));
		assertThat(evalWithTimeout(this.b, "global:sync()")).isEqualTo("ok");
		assertThat(evalWithTimeout(this.c, "global:sync()")).isEqualTo("ok");
		assertThat(this.c.eval("lists:sort(nodes())")).isEqualTo("['b@127.0.0.1','java@127.0.0.1']");
		assertThat(this.java.events().isEmpty()).isTrue();
	}

	@Test
	void visibleJavaNodeShouldNotDisturbErlangProcessGroups() throws Exception {
		this.b.eval("pg:start(scope)");
		this.c.eval("pg:start(scope)");
		assertThat(evalWithTimeout(this.b, "pg:join(scope, group, whereis(init))")).isEqualTo("ok");
		Awaitility.await("node c sees the process that joined the group on node b")
			.until(() -> this.c.eval("[node(P) || P <- pg:get_members(scope, group)]").equals("['b@127.0.0.1']"));
	}

	@Test
	void erlangMulticallShouldReturnAnErrorForTheJavaNodeInsteadOfHanging() throws Exception {
		assertThat(evalWithTimeout(this.b, "lists:sort(element(1, rpc:multicall(nodes(), erlang, node, [])))"))
			.isEqualTo("['c@127.0.0.1',{badrpc,notsup}]");
		assertThat(evalWithTimeout(this.b, "lists:sort(erpc:multicall(nodes(), erlang, node, []))"))
			.isEqualTo("[{error,{erpc,notsup}},{ok,'c@127.0.0.1'}]");
		assertThat(evalWithTimeout(this.b, "lists:sort(element(2, gen_server:multi_call(nodes(), nobody, any)))"))
			.isEqualTo("['c@127.0.0.1','java@127.0.0.1']");
		assertThat(evalWithTimeout(this.b, "lists:sort(element(2, rpc:sbcast(nodes(), nobody, any)))"))
			.isEqualTo("['c@127.0.0.1','java@127.0.0.1']");
	}

	// Add a timeout, because calls to Erlang's global name server would otherwise block
	// forever if the server hangs
	private static String evalWithTimeout(BeamNode beam, String expression) throws Exception {
		return beam.eval("S = self(), spawn(fun() -> S ! {result, catch " + expression
				+ "} end), receive {result, R} -> R after 10000 -> hangs end");
	}

	private BeamNode beam(String name) throws Exception {
		return BeamNode.start(this.epmdPort, "-name", name + "@127.0.0.1", "-start_epmd", "false");
	}

}
