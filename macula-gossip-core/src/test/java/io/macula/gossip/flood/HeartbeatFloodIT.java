package io.macula.gossip.flood;

import java.util.EnumSet;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Flood;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Like {@link FloodIT}, for nodes in heartbeat mode. While one thread sends datagrams as
 * fast as it can, no node goes down and a new node can join.
 */
@Tag("slow")
@Tag("alone")
@Timeout(900)
@Requires(LoopbackAliases.class)
@Requires(Unix.class)
class HeartbeatFloodIT {

	@Test
	void whenFloodedWithDatagramsShouldKeepAllNodesUp() throws Exception {
		assertSurvivesFloods((builder) -> builder.secret(FloodIT.SECRET), Flood.Kind.JUNK, Flood.Kind.FORGED_NAMES,
				Flood.Kind.LEAVE_MESSAGES);
	}

	/**
	 * In heartbeat mode, an announcement is enough for a node to count as up. The fake
	 * nodes that the flood announces therefore fill the membership table.
	 */
	@Test
	@EnabledIfSystemProperty(named = "gossip.flood.seconds", matches = "..+")
	void newNodeShouldJoinDespiteAFloodOfFakeNodeNames() throws Exception {
		assertSurvivesFloods((builder) -> builder.secret(FloodIT.SECRET), Flood.Kind.NAMES);
	}

	@Test
	void whenOpenClusterIsFloodedWithFakeNodeNamesShouldKeepRealNodesUp() throws Exception {
		assertSurvivesFloods(UnaryOperator.identity(), Flood.Kind.FORGED_NAMES);
	}

	private static void assertSurvivesFloods(UnaryOperator<GossipClusterBuilder> settings, Flood.Kind first,
			Flood.Kind... more) throws Exception {
		try (FloodScenario scenario = new FloodScenario(ConnectionMode.HEARTBEAT, settings)) {
			for (Flood.Kind kind : EnumSet.of(first, more)) {
				scenario.assertSurvives(kind);
			}
			scenario.assertResourcesReleased();
		}
	}

}
