package io.macula.gossip.autoconfigure.lifecycle;

import java.util.concurrent.CompletableFuture;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the service while beans are still being created, for a bean that needs the
 * members. Its events are held back until its normal start phase, when all listeners
 * exist.
 */
@Internal
public final class EarlyStart implements SmartLifecycle, DisposableBean {

	private final GossipClusterService cluster;

	private final @Nullable ContextTree contextTree;

	private final CompletableFuture<Boolean> delivery = new CompletableFuture<>();

	private volatile boolean startedEarly;

	private volatile boolean running;

	public EarlyStart(GossipClusterService cluster, BeanFactory beans) {
		this.cluster = cluster;
		this.contextTree = beans.getBeanProvider(ContextTree.class).getIfUnique();
	}

	/**
	 * Start the service now, unless auto-startup is off.
	 */
	public synchronized void startCluster() {
		if (this.cluster.isAutoStartup() && !this.cluster.isRunning() && !this.delivery.isDone()) {
			this.startedEarly = true;
			if (this.contextTree != null) {
				this.contextTree.holdUntil(this.delivery);
			}
			this.cluster.start();
		}
	}

	@Override
	public void start() {
		this.running = true;
		if (this.startedEarly) {
			// The web server has its port by now
			this.cluster.refreshMetadata();
		}
		this.delivery.complete(true);
	}

	@Override
	public void stop() {
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return this.cluster.getPhase();
	}

	@Override
	public void destroy() {
		// Start-up failed, and Spring stops only what it has started
		if (this.delivery.complete(false) && this.startedEarly) {
			this.cluster.stop();
		}
	}

}
