package io.macula.gossip;

import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Link settings that cannot be expressed as configuration properties. Not thread-safe.
 */
public abstract class LinkResources {

	/**
	 * Enough for the deepest term that is read and for TLS. Only what is used of it takes
	 * memory.
	 */
	private static final long STACK_BYTES = 512 * 1024;

	private @Nullable Supplier<LinkTls> tls;

	private ThreadFactory threads = platformThreads(Thread.currentThread().getContextClassLoader());

	LinkResources() {
	}

	LinkResources(LinkResources other) {
		this.tls = other.tls;
		this.threads = other.threads;
	}

	/**
	 * Return the TLS configuration for the next link. This is neither a bean property nor
	 * a configuration property.
	 * @return the TLS configuration, or {@code null} if TLS is not used
	 */
	public @Nullable LinkTls tls() {
		return (this.tls != null) ? this.tls.get() : null;
	}

	/**
	 * Set the TLS configuration for links. Either all nodes of a cluster must use TLS, or
	 * none.
	 * @param tls the TLS configuration, or {@code null} to not use TLS
	 */
	public void useTls(@Nullable LinkTls tls) {
		this.tls = (tls != null) ? () -> tls : null;
	}

	/**
	 * Obtain the TLS configuration for each new link from the given supplier, so that
	 * certificates can be renewed. Established links keep their configuration.
	 * @param tls the supplier; called for each connection, from multiple threads
	 */
	public void followTls(Supplier<LinkTls> tls) {
		this.tls = tls;
	}

	/**
	 * Return the factory for link threads. This is neither a bean property nor a
	 * configuration property.
	 * @return the factory
	 */
	public ThreadFactory threads() {
		return this.threads;
	}

	/**
	 * Set the factory for link threads: a reader for each link, a pool of writers, and a
	 * few for the node. Threads are named and marked as daemons before they start. A
	 * thread factory that is set on the cluster builder takes precedence.
	 * @param threads the factory, which may create virtual threads; the default creates
	 * platform threads with small stacks
	 */
	public void useThreads(ThreadFactory threads) {
		this.threads = threads;
	}

	private static ThreadFactory platformThreads(@Nullable ClassLoader loader) {
		return (task) -> {
			Thread thread = new Thread(null, task, "gossip-link", STACK_BYTES, false);
			thread.setContextClassLoader(loader);
			thread.setPriority(Thread.NORM_PRIORITY);
			return thread;
		};
	}

}
