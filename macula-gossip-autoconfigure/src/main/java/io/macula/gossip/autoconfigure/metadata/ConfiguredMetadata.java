package io.macula.gossip.autoconfigure.metadata;

import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.feature.OptionalClass;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.util.ObjectUtils;

/**
 * The values of {@code macula.gossip.metadata.*}, which are published again when Spring
 * Cloud refreshes the environment.
 */
@Internal
public class ConfiguredMetadata implements SmartApplicationListener {

	private final ApplicationContext context;

	private final BoundSources sources;

	private volatile Map<String, String> values;

	public ConfiguredMetadata(ApplicationContext context, Map<String, String> values) {
		this.context = context;
		this.sources = new BoundSources(context);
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
		Map<String, String> bound = this.sources.binder()
			.bind("macula.gossip.metadata", Bindable.mapOf(String.class, String.class), new EmptyHeading())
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

	/**
	 * Before Spring Boot 4.2, a heading without entries has no converter.
	 */
	private static final class EmptyHeading implements BindHandler {

		@Override
		public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
				Exception error) throws Exception {
			ConfigurationProperty property = context.getConfigurationProperty();
			if (context.getDepth() == 0 && property != null && property.getName().equals(name)
					&& ObjectUtils.isEmpty(property.getValue())) {
				return null;
			}
			throw error;
		}

	}

}
