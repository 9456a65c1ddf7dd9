package io.macula.gossip.actuate;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;

import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/**
 * Starts real nodes on the loopback interface for the Actuator tests.
 */
final class LoopbackNodes implements AutoCloseable {

	final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private final SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();

	private final List<GossipClusterService> nodes = new ArrayList<>();

	GossipClusterService start(String name, UnaryOperator<GossipClusterBuilder> settings) {
		GossipClusterService node = settings
			.apply(new GossipClusterBuilder(this.scheduler).nodeName(name)
				.interfaces(List.of("127.0.0.1"))
				.ttl(0)
				.port(this.port)
				.secret("a long random text")
				.links((links) -> links.setEpmdPort(this.epmdPort)))
			.build();
		this.nodes.add(node);
		node.start();
		return node;
	}

	@Override
	public void close() {
		this.nodes.forEach(GossipClusterService::stop);
		this.scheduler.close();
	}

}
