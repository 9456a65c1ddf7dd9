package io.macula.gossip.autoconfigure.dashboard;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.actuate.GossipDashboardEndpoint;
import io.macula.gossip.actuate.InstanceFacts;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.feature.LeaderView;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Reports this instance's uptime, leadership and version to dashboards. Thread-safe.
 */
final class LocalFacts implements SmartInitializingSingleton, DisposableBean {

	static final String VERSION = GossipDashboardEndpoint.LOCATION + "version.properties";

	private final ApplicationContext context;

	private final List<GossipMessenger> messengers = new CopyOnWriteArrayList<>();

	LocalFacts(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public void afterSingletonsInstantiated() {
		for (GossipClusterService service : this.context.getBeansOfType(GossipClusterService.class).values()) {
			// A service may be a bean under two names
			FeatureNode.of(service)
				.messenger()
				.filter((messenger) -> !this.messengers.contains(messenger))
				.ifPresent((messenger) -> {
					messenger.register(InstanceFacts.PROCESS, (message) -> in(service).toMessage());
					this.messengers.add(messenger);
				});
		}
	}

	InstanceFacts in(GossipClusterService service) {
		LeaderView leadership = this.context.getBeanProvider(LeaderView.class).getIfUnique();
		boolean primary = this.context.getBeanProvider(GossipClusterService.class).getIfUnique() == service;
		return new InstanceFacts(System.currentTimeMillis() - this.context.getStartupDate(),
				primary && leadership != null && leadership.isLeader(),
				this.context.getEnvironment().getProperty("spring.application.version", ""), starterVersion());
	}

	private static String starterVersion() {
		try {
			return PropertiesLoaderUtils
				.loadProperties(new ClassPathResource(VERSION, LocalFacts.class.getClassLoader()))
				.getProperty("version", "");
		}
		catch (IOException ex) {
			return "";
		}
	}

	@Override
	public void destroy() {
		this.messengers.forEach((messenger) -> messenger.unregister(InstanceFacts.PROCESS));
	}

}
