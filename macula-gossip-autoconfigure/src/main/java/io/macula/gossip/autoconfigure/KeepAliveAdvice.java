package io.macula.gossip.autoconfigure;

import io.macula.gossip.GossipClusterService;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Tells whoever starts an application that nothing keeps alive what it needs: our own
 * threads do not, so that a batch job may take part in a cluster and end.
 */
class KeepAliveAdvice implements ApplicationListener<ApplicationReadyEvent> {

	private static final Log logger = LogFactory.getLog(KeepAliveAdvice.class);

	private final ObjectProvider<GossipClusterService> services;

	KeepAliveAdvice(ObjectProvider<GossipClusterService> services) {
		this.services = services;
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		ConfigurableEnvironment environment = event.getApplicationContext().getEnvironment();
		// A test keeps it for as long as it needs it
		boolean kept = environment.getProperty("spring.main.keep-alive", Boolean.class, false)
				|| environment.getPropertySources().contains(QuietTestsContextCustomizerFactory.NAME);
		if (!kept && isAnyRunning() && !isAnotherThreadAlive()) {
			logger.warn("Nothing keeps this application running: it will leave the cluster and exit when main() "
					+ "returns. Set spring.main.keep-alive=true to keep it running");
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
