package io.macula.gossip.benchmarks.comparison.integrations;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.event.EventListener;

/**
 * A candidate that reports when it sees a node go down, and when its leadership changes.
 */
@EnableAutoConfiguration
public class LeaderNode {

	/**
	 * Run a node.
	 * @param args unused
	 */
	public static void main(String[] args) {
		Applications.start(LeaderNode.class, "macula.gossip.leader.enabled=true");
		NodeProgram.say("ready");
	}

	@EventListener(NodeDownEvent.class)
	void down() {
		NodeProgram.say("detected");
	}

	@EventListener(LeadershipGrantedEvent.class)
	void granted() {
		NodeProgram.say("granted");
	}

	@EventListener(LeadershipRevokedEvent.class)
	void revoked() {
		NodeProgram.say("revoked");
	}

}
