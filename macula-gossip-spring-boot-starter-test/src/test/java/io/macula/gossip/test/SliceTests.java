package io.macula.gossip.test;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.leader.Leadership;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;

/**
 * Tests for {@link AutoConfigureTestGossip} in a test slice.
 */
@WebMvcTest(properties = { "spring.application.name=orders", "macula.gossip.secret=a long random text",
		"macula.gossip.leader.enabled=true", "macula.gossip.cache.names=prices" })
@AutoConfigureTestGossip
@ExtendWith(OutputCaptureExtension.class)
class SliceTests {

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private GossipClusterService cluster;

	@MockitoBean
	private GossipListener listener;

	@Test
	void whenANodeJoinsShouldNotifyAMockListener() {
		this.network.join("billing");
		then(this.listener).should().onEvent(any(NodeUpEvent.class));
	}

	@Test
	void leadershipAndEventsShouldWorkInASliceWithoutWarnings(@Autowired Leadership leadership,
			@Autowired ClusterEventPublisher events, CapturedOutput output) {
		this.network.grantLeadership();
		events.publish(new Note("hello"));
		assertThat(leadership.isLeader()).isTrue();
		assertThat(this.network.publishedEvents()).containsExactly(new Note("hello"));
		assertThat(output.getOut()).contains("joined as").doesNotContain("discovery.port", "cache.names includes");
	}

	@Test
	void whenTheLocalNodeIsCalledShouldRespond() {
		this.cluster.getMessenger().register("echo", (message) -> message.body(Note.class));
		assertThat(this.cluster.getMessenger()
			.call(this.cluster.getNodeName(), "echo", new Note("hello"), Note.class)
			.join()).isEqualTo(new Note("hello"));
	}

	@ClusterEvent("slice-note")
	record Note(String text) {
	}

	@Configuration(proxyBeanMethods = false)
	static class Application {

	}

}
