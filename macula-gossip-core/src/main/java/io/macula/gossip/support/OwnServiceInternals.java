package io.macula.gossip.support;

import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.NodeReadinessEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * The {@link ServiceInternals} of a mock or an application's own implementation, as far
 * as its API and its Spring events show them.
 */
final class OwnServiceInternals implements ServiceInternals {

	private final GossipClusterService service;

	OwnServiceInternals(GossipClusterService service) {
		this.service = service;
	}

	@Override
	public void observe(ApplicationContext context, Consumer<ApplicationEvent> feature, @Nullable Executor thread) {
		((ConfigurableApplicationContext) context).addApplicationListener(new Listener(this.service, feature));
	}

	@Override
	public Runnable watchTrustedNodes(Runnable task, ScheduledExecutorService executor) {
		Future<?> polling = executor.scheduleWithFixedDelay(task, 0, 50, TimeUnit.MILLISECONDS);
		return () -> polling.cancel(false);
	}

	@Override
	public boolean isStandalone() {
		return this.service.isStandalone();
	}

	@Override
	public boolean isFindingNodes() {
		return this.service.isJoining();
	}

	@Override
	public boolean hasPeers() {
		return !this.service.getStatus().peers().isEmpty();
	}

	/**
	 * Runs before the application's listeners, which may block or throw.
	 */
	@Order(Ordered.HIGHEST_PRECEDENCE)
	private record Listener(GossipClusterService service,
			Consumer<ApplicationEvent> feature) implements ApplicationListener<ApplicationEvent> {

		@Override
		public void onApplicationEvent(ApplicationEvent event) {
			if ((event instanceof GossipEvent || event instanceof NodeReadinessEvent)
					&& event.getSource() instanceof GossipClusterService source
					&& Objects.equals(source.getCluster(), this.service.getCluster())) {
				this.feature.accept(event);
			}
		}

		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

	}

}
