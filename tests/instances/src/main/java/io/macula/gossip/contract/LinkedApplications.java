package io.macula.gossip.contract;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.testing.LoopbackApplications;
import org.awaitility.Awaitility;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts applications on the loopback interface, and waits for their links.
 */
public class LinkedApplications extends LoopbackApplications {

	private final List<GossipClusterService> services = new CopyOnWriteArrayList<>();

	/**
	 * Start an application in this JVM, and wait until it is connected to the other
	 * applications in this JVM. To remove one of the default properties, pass its name
	 * without a value.
	 */
	@Override
	public ConfigurableApplicationContext start(String name, Class<?> source, String... properties) {
		ConfigurableApplicationContext context = startUnconnected(name, source, properties);
		this.services.add(context.getBean(GossipClusterService.class));
		this.services.removeIf((service) -> !service.isRunning());
		Awaitility.await()
			.until(() -> this.services.stream()
				.allMatch((service) -> service.getTrustedNodes().size() >= this.services.size()));
		return context;
	}

	/**
	 * Start an application in this JVM without waiting for its links.
	 */
	public ConfigurableApplicationContext startUnconnected(String name, Class<?> source, String... properties) {
		return super.start(name, source, properties);
	}

	public static NodeName name(ApplicationContext context) {
		return context.getBean(GossipClusterService.class).getNodeName();
	}

}
