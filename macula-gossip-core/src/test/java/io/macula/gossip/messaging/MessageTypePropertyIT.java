package io.macula.gossip.messaging;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.message.SentValues;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that any value sent over a link between two JVM nodes arrives unchanged.
 */
class MessageTypePropertyIT {

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private static TestCluster cluster;

	private static GossipClusterService a;

	@BeforeContainer
	static void link() {
		cluster = new TestCluster();
		a = cluster.linkedNode("a@127.0.0.1");
		GossipClusterService b = cluster.linkedNode(B.value());
		cluster.startAndAwaitFullMesh();
		b.getMessenger().register("echo", GossipMessage::body);
	}

	@AfterContainer
	static void close() {
		cluster.close();
	}

	@Property(tries = 500)
	void anyValueShouldArriveUnchanged(@ForAll("values") Object value) throws Exception {
		Object arrived = echo(value);
		assertThat(SentValues.isSame(arrived, value))
			.as("the value %s arrives unchanged (received: %s)", value, arrived)
			.isTrue();
	}

	@Provide
	Arbitrary<Object> values() {
		return SentValues.any();
	}

	@Example
	void byteArrayAndStringWithTheSameContentShouldKeepTheirTypes() throws Exception {
		assertThat(echo(new byte[] { 1, 2, 3 })).isEqualTo(new byte[] { 1, 2, 3 });
		assertThat(echo("\u0001\u0002\u0003")).isEqualTo("\u0001\u0002\u0003");
	}

	@Example
	void numbersShouldKeepTheirJavaType() throws Exception {
		assertThat(echo(7)).isEqualTo(7);
		assertThat(echo(7L)).isEqualTo(7L);
		assertThat(echo(0.5f)).isEqualTo(0.5f);
	}

	private static Object echo(Object value) throws Exception {
		return a.getMessenger().call(B, "echo", value, Object.class, Duration.ofSeconds(10)).get(10, TimeUnit.SECONDS);
	}

}
