package io.macula.gossip.flood;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.testing.Flood;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests five linked nodes while another process floods them as fast as one thread can
 * send. No node may go down, and a new node must be able to join. Heap, threads, file
 * descriptors and log output must stay bounded.
 * <p>
 * The nodes share a secret and a cookie. The flooding process knows both, because some
 * kinds of flood send authenticated traffic.
 */
@Tag("slow")
@Tag("alone")
@Timeout(180)
@Requires(LoopbackAliases.class)
@Requires(Unix.class)
class FloodIT {

	static final String SECRET = "hush";

	static final String COOKIE = "a-long-cookie-that-nobody-can-guess";

	private static FloodScenario scenario;

	@BeforeAll
	static void start() throws Exception {
		scenario = new FloodScenario(ConnectionMode.DISTRIBUTION,
				(builder) -> builder.secret(SECRET).links((links) -> links.setCookie(COOKIE)));
	}

	@AfterAll
	static void close() {
		try {
			scenario.assertResourcesReleased();
		}
		finally {
			scenario.close();
		}
	}

	@ParameterizedTest
	@EnumSource(names = "TARPIT", mode = EnumSource.Mode.EXCLUDE)
	void nodesShouldStayUpAndUseBoundedResourcesDuringAFlood(Flood.Kind kind) throws Exception {
		scenario.assertSurvives(kind);
	}

}
