package io.macula.gossip.service.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.macula.gossip.membership.Readiness;
import org.jspecify.annotations.Nullable;

/**
 * The metadata and readiness that this node publishes. They survive a restart of the
 * service and a change of node name. Thread-safe.
 */
public final class LocalState {

	private final Supplier<Map<String, String>> defaults;

	private final UnaryOperator<Map<String, String>> filter;

	private final Set<Runnable> watchers = ConcurrentHashMap.newKeySet();

	private volatile Layers layers;

	private volatile Readiness readiness;

	private volatile boolean crashed;

	public LocalState(GossipSettings settings) {
		this.defaults = settings.callbacks().defaultMetadata();
		this.filter = settings.callbacks().metadataFilter();
		this.layers = new Layers(settings.callbacks().metadata(), Map.of());
		this.readiness = new Readiness(settings.ready(), 0);
	}

	/**
	 * Return what runs when the trusted nodes change. It must not block.
	 */
	public Set<Runnable> watchers() {
		return this.watchers;
	}

	public Readiness readiness() {
		return this.readiness;
	}

	/**
	 * Send no leave message from now on, because a test simulates a crash.
	 */
	public void crash() {
		this.crashed = true;
	}

	public boolean hasCrashed() {
		return this.crashed;
	}

	/**
	 * Set the readiness.
	 * @return whether it changed
	 */
	public synchronized boolean setReady(boolean ready) {
		if (ready == this.readiness.ready()) {
			return false;
		}
		this.readiness = new Readiness(ready, this.readiness.serial() + 1);
		return true;
	}

	/**
	 * Return the metadata. Calls the application's suppliers, which may block or throw.
	 */
	public Map<String, String> metadata() {
		return this.filter.apply(merge(this.layers));
	}

	public synchronized void replaceMetadata(Map<String, String> metadata) {
		Map<String, String> checked = Metadata.checked(metadata);
		this.layers = new Layers(() -> checked, Map.of());
	}

	/**
	 * Set one entry, or remove it if the value is {@code null}.
	 * @throws IllegalArgumentException if the result would exceed the limits, in which
	 * case nothing changes
	 */
	public synchronized void setMetadata(String key, @Nullable String value) {
		Map<String, Optional<String>> entries = new HashMap<>(this.layers.entries());
		entries.remove(key);
		// Remember a removal only if it hides something, so that the map stays bounded
		if (value != null || merge(new Layers(this.layers.base(), entries)).containsKey(key)) {
			entries.put(key, Optional.ofNullable(value));
		}
		Layers changed = new Layers(this.layers.base(), entries);
		merge(changed);
		this.layers = changed;
	}

	private Map<String, String> merge(Layers layers) {
		Map<String, String> own = new HashMap<>(layers.base().get());
		layers.entries().forEach((key, value) -> own.compute(key, (name, before) -> value.orElse(null)));
		Map<String, String> checked = Metadata.checked(own);
		Map<String, String> all = new HashMap<>(this.defaults.get());
		all.keySet().removeAll(layers.entries().keySet());
		all.putAll(checked);
		try {
			return Metadata.checked(all);
		}
		catch (IllegalArgumentException ex) {
			// The application's entries take precedence. Drop all defaults, because a
			// subset could give a wrong address
			return checked;
		}
	}

	/**
	 * The application's metadata.
	 *
	 * @param base the configured map, or the one that replaced it
	 * @param entries individual entries that override the base; an empty value marks a
	 * removal
	 */
	private record Layers(Supplier<Map<String, String>> base, Map<String, Optional<String>> entries) {

	}

}
