package io.macula.gossip.sample;

import java.util.List;
import java.util.Objects;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Membership events: logs the nodes that come up and go down, and lists the connected
 * ones.
 */
@RestController
class MembershipController {

	private static final Logger logger = LoggerFactory.getLogger(MembershipController.class);

	private final GossipClusterService cluster;

	private final RecentItems<String> changes = new RecentItems<>();

	MembershipController(GossipClusterService cluster) {
		this.cluster = cluster;
	}

	@EventListener
	void nodeUp(NodeUpEvent event) {
		logger.info("{} is up", event.getNode().name());
		this.changes.add(event.getNode().name() + " is up");
	}

	@EventListener
	void nodeDown(NodeDownEvent event) {
		logger.info("{} is down: {}", event.getNode().name(), event.getReason());
		this.changes.add(event.getNode().name() + " is down: " + describe(event));
	}

	@GetMapping("/cluster/members")
	Members members() {
		List<String> others = this.cluster.getConnected().stream().map(NodeName::value).sorted().toList();
		return new Members(Objects.toString(this.cluster.getNodeName(), "not started"), others, this.changes.toList());
	}

	private static String describe(NodeDownEvent event) {
		return switch (event.getReason()) {
			case LEFT, LINK_CLOSED -> event.isGraceful() ? "it has stopped" : "it has crashed or lost its link";
			case SILENT, UNRESPONSIVE -> "it does not respond";
			case STOPPED -> "this node has left the cluster";
		};
	}

	record Members(String self, List<String> others, List<String> changes) {

	}

}
