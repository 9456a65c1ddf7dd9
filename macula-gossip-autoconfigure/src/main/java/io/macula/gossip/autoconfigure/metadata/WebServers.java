package io.macula.gossip.autoconfigure.metadata;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Tracks the contexts that run a web server: the one that owns the node, or its children.
 * The first that has started is published. Thread-safe.
 */
@Internal
public final class WebServers {

	private final ApplicationContext owner;

	private final Set<ApplicationContext> running = ConcurrentHashMap.newKeySet();

	/** The servers that refuse traffic. */
	private final Set<ApplicationContext> withdrawn = ConcurrentHashMap.newKeySet();

	private volatile ApplicationContext published;

	WebServers(ApplicationContext owner) {
		this.owner = owner;
		this.published = owner;
	}

	/**
	 * Spring Boot registers this bean when it creates a server, before the application's
	 * beans.
	 */
	static boolean isEmbedded(ApplicationContext context) {
		return context.containsBean("webServerStartStop");
	}

	/**
	 * Note a context that has started. The server of a web context's child is the
	 * management server, also in a WAR.
	 */
	void started(ApplicationContext context) {
		ApplicationContext parent = context.getParent();
		if (!isEmbedded(context) || (parent != null && (isEmbedded(parent) || parent.containsBean("servletContext")))) {
			return;
		}
		this.running.removeIf((server) -> !isActive(server));
		this.withdrawn.retainAll(this.running);
		this.running.add(context);
		if (context == this.published || !this.running.contains(this.published)) {
			this.published = context;
			refresh();
		}
	}

	/**
	 * Note whether the source of an event accepts traffic. Spring Boot reports that a
	 * context does not when it begins to close.
	 * @return whether the source is a web child context, and the server of another
	 * accepts traffic
	 */
	public boolean update(Object source, boolean accepting) {
		boolean another = source != this.owner && source instanceof ApplicationContext context && isEmbedded(context)
				&& this.running.stream()
					.anyMatch((server) -> isActive(server) && !this.withdrawn.contains(server)
							&& !isWithin(context, server));
		boolean changed = accepting
				? this.withdrawn.removeIf((server) -> server == source || !this.running.contains(source))
				: this.running.contains(source) && this.withdrawn.add((ApplicationContext) source);
		if (changed && this.running.size() > 1) {
			refresh();
		}
		return another;
	}

	public boolean isPublished(ApplicationContext context) {
		return context == this.published;
	}

	/**
	 * Return the context to describe, or {@code null} if its server takes no requests. A
	 * sibling's server does not stand in, because it serves something else.
	 */
	@Nullable ApplicationContext published() {
		ApplicationContext context = this.published;
		return (context == this.owner
				|| (isActive(context) && !(this.withdrawn.contains(context) && this.running.size() > 1))) ? context
						: null;
	}

	private void refresh() {
		this.owner.getBeansOfType(GossipClusterService.class, false, false)
			.values()
			.forEach(GossipClusterService::refreshMetadata);
	}

	private static boolean isActive(ApplicationContext context) {
		return context instanceof ConfigurableApplicationContext configurable && configurable.isActive();
	}

	private static boolean isWithin(@Nullable ApplicationContext context, ApplicationContext ancestor) {
		return context != null && (context == ancestor || isWithin(context.getParent(), ancestor));
	}

}
