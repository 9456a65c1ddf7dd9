package io.macula.gossip.autoconfigure.metadata;

import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.support.OptionalClass;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * The values of {@code macula.gossip.metadata.*}, which are published again when Spring
 * Cloud refreshes the environment.
 */
@Internal
public class ConfiguredMetadata implements SmartApplicationListener {

	private final ApplicationContext context;

	private volatile Map<String, String> values;

	public ConfiguredMetadata(ApplicationContext context, Map<String, String> values) {
		this.context = context;
		this.values = new LinkedHashMap<>(values);
	}

	public Map<String, String> values() {
		return this.values;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return type.getName().equals(OptionalClass.ENVIRONMENT_CHANGE.className());
	}

	/**
	 * Bind the map from scratch. Rebinding the properties bean would keep entries that
	 * were removed.
	 */
	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		Map<String, String> bound = Binder.get(this.context.getEnvironment())
			.bind("macula.gossip.metadata", Bindable.mapOf(String.class, String.class))
			.orElseGet(Map::of);
		if (!bound.equals(this.values)) {
			this.values = bound;
			this.context.getBeansOfType(GossipClusterService.class, false, false)
				.values()
				.forEach(GossipClusterService::refreshMetadata);
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

}
