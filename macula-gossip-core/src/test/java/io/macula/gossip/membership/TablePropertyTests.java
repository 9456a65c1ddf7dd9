package io.macula.gossip.membership;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NodeTable} and {@link RecentLeaves}. Both must stay within their size
 * limits for any sequence of received node names.
 */
class TablePropertyTests {

	private static final int MAX_NODES = 5;

	private static final int NODES = 8;

	@Property(tries = 300)
	void trackedNodesAndRememberedLeaveMessagesShouldStayWithinTheirLimits(@ForAll("names") List<Datagram> datagrams) {
		NodeTable table = new NodeTable(MAX_NODES, 2);
		RecentLeaves recentLeaves = new RecentLeaves(2, 1000);
		long now = 0;
		for (Datagram next : datagrams) {
			now += next.delay();
			if (table.get(next.node()) == null && table.makeRoom(next.address(), now) == null) {
				table.update(table.add(next.node(), next.address(), now));
			}
			recentLeaves.admit(next.node(), now, now, now);
			assertThat(table).hasSizeLessThanOrEqualTo(MAX_NODES);
		}
		int remembered = 0;
		Map<InetAddress, Integer> names = new HashMap<>();
		for (MemberEntry entry : table) {
			names.merge(entry.discoveredFrom, 1, Integer::sum);
		}
		for (int i = 0; i <= NODES; i++) {
			remembered += recentLeaves.hasJustLeft(node(i), now) ? 1 : 0;
		}
		assertThat(names.values()).allMatch((count) -> count <= 2);
		assertThat(remembered).isLessThanOrEqualTo(2);
	}

	@Provide
	Arbitrary<List<Datagram>> names() {
		return Combinators
			.combine(Arbitraries.integers().between(1, NODES).map(TablePropertyTests::node),
					Arbitraries.integers().between(1, 3).map((number) -> IpLiteral.parse("10.0.0." + number)),
					Arbitraries.longs().between(0, 1500))
			.as(Datagram::new)
			.list()
			.ofMaxSize(100);
	}

	private static NodeName node(int number) {
		return NodeName.of("n" + number + "@host");
	}

	/**
	 * A received datagram.
	 *
	 * @param node the node name in the datagram
	 * @param address the IP address of the sender
	 * @param delay the time since the previous datagram, in nanoseconds
	 */
	record Datagram(NodeName node, InetAddress address, long delay) {

	}

}
