package io.macula.gossip.autoconfigure.check;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.autoconfigure.metadata.WebServerMetadata;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.support.Standalone;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Warns about an application without an embedded web server. A stand-alone application
 * exits, because this library uses daemon threads so that a batch job can end. In a
 * servlet container, the application's port is not known.
 */
@Internal
public class NoWebServerAdvice implements ApplicationListener<ApplicationReadyEvent> {

	private static final Log logger = LogFactory.getLog(NoWebServerAdvice.class);

	private final ObjectProvider<GossipClusterService> services;

	public NoWebServerAdvice(ObjectProvider<GossipClusterService> services) {
		this.services = services;
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		Advisory.check("the web server", () -> check(event));
	}

	private void check(ApplicationReadyEvent event) {
		ConfigurableEnvironment environment = event.getApplicationContext().getEnvironment();
		// A test keeps its context running, and its servlet context may be a mock
		if (TestEnvironment.isTest(environment) || Standalone.isRequested(environment)) {
			return;
		}
		if (WebServerMetadata.isInContainer(event.getApplicationContext())) {
			warnOfMissingPort();
			return;
		}
		boolean kept = environment.getProperty("spring.main.keep-alive", Boolean.class, false);
		if (!kept && isAnyRunning() && !isAnotherThreadAlive()) {
			logger.warn("Nothing keeps this application running: it will leave the cluster and exit when main() "
					+ "returns. Set spring.main.keep-alive=true to keep it running");
		}
	}

	private void warnOfMissingPort() {
		if (this.services.stream(ObjectProvider.UNFILTERED)
			.filter(GossipClusterService::isRunning)
			.map(GossipClusterService::getMetadata)
			.anyMatch((metadata) -> !metadata.containsKey(ServiceMetadata.HTTP_PORT)
					&& !metadata.containsKey(ServiceMetadata.HTTP_INACTIVE_PORT))) {
			logger.warn(
					"Other applications cannot discover this one, because the port of its servlet container is not known. Set macula.gossip.discovery.port.");
		}
	}

	private boolean isAnyRunning() {
		return this.services.stream(ObjectProvider.UNFILTERED).anyMatch(GossipClusterService::isRunning);
	}

	private static boolean isAnotherThreadAlive() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.anyMatch((thread) -> !thread.isDaemon() && thread != Thread.currentThread()
					&& !"DestroyJavaVM".equals(thread.getName()));
	}

}
