package io.macula.gossip.distribution.node;

import java.time.Duration;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import io.macula.gossip.testing.Unix;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests handshakes with a real Erlang/OTP node: cookies, node names, replacement of dead
 * links, and keep-alives.
 */
@RequiresBeam
@Timeout(120)
@Requires(Unix.class)
class BeamHandshakeIT {

	private static final String BEAM = "b@127.0.0.1";

	private static final String JAVA = "java@127.0.0.1";

	private int epmdPort;

	@BeforeEach
	void choosePort() throws Exception {
		this.epmdPort = Loopback.freePort();
	}

	@Test
	void whenCookiesDifferShouldReportMismatchWhicheverNodeConnects() throws Exception {
		try (TestNode java = TestNode.start(this.epmdPort, JAVA, (options) -> options.cookies(Cookie.of("other")));
				BeamNode beam = beam()) {
			java.connect(BEAM);
			assertThat(java.next()).matches("failed b@127\\.0\\.0\\.1: TCP port \\d+: the cookies differ, or .*");
			beam.awaitNoConnection(JAVA);
			assertThat(beam.eval("net_adm:ping('java@127.0.0.1')")).isEqualTo("pang");
			assertThat(java.next()).startsWith("refused b@127.0.0.1 WRONG_COOKIE: ");
			assertThat(java.events().isEmpty()).isTrue();
		}
	}

	@Test
	void erlangShouldLinkWithAJavaNodeWhoseSecondCookieMatches() throws Exception {
		try (TestNode java = TestNode.start(this.epmdPort, JAVA,
				(options) -> options.cookies(Cookie.of("other"), TestNode.COOKIE)); BeamNode beam = beam()) {
			java.connect(BEAM);
			assertThat(java.next()).isEqualTo("up b@127.0.0.1 visible");
			java.node().disconnect(NodeName.of(BEAM), "next");
			assertThat(java.next()).isEqualTo("down b@127.0.0.1: next");
			beam.awaitNoConnection(JAVA);
			assertThat(beam.eval("net_adm:ping('java@127.0.0.1')")).isEqualTo("pong");
			assertThat(java.next()).isEqualTo("up b@127.0.0.1 visible");
		}
	}

	@Test
	void erlangShouldReplaceItsStaleLinkWhenTheJavaNodeReconnects() throws Exception {
		try (TestNode java = TestNode.start(this.epmdPort, JAVA); BeamNode beam = beam()) {
			beam.eval("net_kernel:monitor_nodes(true, [{node_type, all}])");
			int port = Integer.parseInt(beam.eval("element(2, erl_epmd:port_please(\"b\", {127,0,0,1}))"));
			try (RawLink dead = RawLink.open(port, JAVA, 5, NodeName.of(BEAM))) {
				assertThat(received(beam)).startsWith("nodeup");
				java.connect(BEAM);
				assertThat(java.next()).isEqualTo("up b@127.0.0.1 visible");
				assertThat(received(beam)).startsWith("nodedown");
				assertThat(received(beam)).startsWith("nodeup");
				assertThat(dead.isEnded()).isTrue();
				assertThat(beam.eval("net_adm:ping('java@127.0.0.1')")).isEqualTo("pong");
			}
		}
	}

	@Test
	void javaNodeShouldReplaceItsStaleLinkWhenErlangReconnects() throws Exception {
		try (TestNode java = TestNode.start(this.epmdPort, JAVA);
				RawLink dead = RawLink.open(java.node().port(), BEAM, 5, java.name());
				BeamNode beam = beam()) {
			assertThat(java.next()).isEqualTo("up b@127.0.0.1 hidden");
			assertThat(beam.eval("net_adm:ping('java@127.0.0.1')")).isEqualTo("pong");
			assertThat(java.next()).startsWith("down b@127.0.0.1: ").contains("replaced");
			assertThat(java.next()).isEqualTo("up b@127.0.0.1 visible");
			assertThat(dead.isEnded()).isTrue();
		}
	}

	@Test
	void dialShouldFailWhenTheErlangNodeHasAnUnexpectedName() throws Exception {
		try (TestNode java = TestNode.start(this.epmdPort, JAVA); BeamNode beam = beam()) {
			java.connect("b@localhost");
			assertThat(java.next()).startsWith("failed b@localhost: TCP port ")
				.contains(" of 127.0.0.1: ", "b@127.0.0.1");
			assertThat(beam.eval("nodes(hidden)")).isEqualTo("[]");
		}
	}

	@Test
	void whenErlangNodeIsHiddenShouldReportLinkAsHidden() throws Exception {
		try (TestNode java = TestNode.start(this.epmdPort, JAVA,
				(options) -> options.links((links) -> links.setHidden(false))); BeamNode beam = beam("-hidden")) {
			java.connect(BEAM);
			assertThat(java.next()).isEqualTo("up b@127.0.0.1 hidden");
			beam.awaitLink(JAVA);
			assertThat(beam.eval("nodes(hidden)")).isEqualTo("['java@127.0.0.1']");
		}
	}

	@Test
	void linkShouldStayUpWhenTheNodesExchangeOnlyKeepAlives() throws Exception {
		try (TestNode java = TestNode.start(this.epmdPort, JAVA,
				(options) -> options.links((links) -> links.setTickTime(Duration.ofSeconds(2))));
				BeamNode beam = beam("-kernel", "net_ticktime", "2")) {
			beam.eval("net_kernel:monitor_nodes(true, [{node_type, all}])");
			java.connect(BEAM);
			assertThat(java.next()).isEqualTo("up b@127.0.0.1 visible");
			assertThat(received(beam)).startsWith("nodeup");
			assertThat(beam.eval("receive Any -> Any after 5000 -> quiet end")).isEqualTo("quiet");
			assertThat(java.events().isEmpty()).isTrue();
		}
	}

	@Test
	void idleLinkShouldStayUpWhenErlangHasAShortKeepAliveTimeout() throws Exception {
		try (TestNode java = TestNode.start(this.epmdPort, JAVA);
				BeamNode beam = beam("-kernel", "net_ticktime", "3")) {
			beam.eval("net_kernel:monitor_nodes(true, [{node_type, all}])");
			java.connect(BEAM);
			assertThat(java.next()).isEqualTo("up b@127.0.0.1 visible");
			assertThat(received(beam)).startsWith("nodeup");
			assertThat(beam.eval("receive Any -> Any after 10000 -> quiet end"))
				.as("the idle link stays up for three times the Erlang node's net_ticktime")
				.isEqualTo("quiet");
			assertThat(java.events().isEmpty()).isTrue();
		}
	}

	@Test
	void whenErlangNodeIsPausedShouldCloseLinkAfterKeepAliveTimeout() throws Exception {
		try (TestNode java = TestNode.start(this.epmdPort, JAVA,
				(options) -> options.links((links) -> links.setTickTime(Duration.ofSeconds(1))));
				BeamNode beam = beam("-kernel", "net_ticktime", "1")) {
			java.connect(BEAM);
			assertThat(java.next()).isEqualTo("up b@127.0.0.1 visible");
			beam.signal("STOP");
			assertThat(java.next()).startsWith("down b@127.0.0.1: ").contains("received for 1000 ms");
		}
	}

	private static String received(BeamNode beam) throws Exception {
		return beam.eval("receive {What, _, _} -> What; Other -> Other after 10000 -> none end");
	}

	private BeamNode beam(String... arguments) throws Exception {
		String[] all = new String[arguments.length + 4];
		System.arraycopy(new String[] { "-name", BEAM, "-start_epmd", "false" }, 0, all, 0, 4);
		System.arraycopy(arguments, 0, all, 4, arguments.length);
		return BeamNode.start(this.epmdPort, all);
	}

}
