package io.macula.gossip.autoconfigure;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

import io.macula.gossip.ServiceMetadata;

import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Adds the name of the Kubernetes pod to the default metadata.
 */
final class PodMetadata {

	private PodMetadata() {
	}

	static Supplier<Map<String, String>> addTo(Supplier<Map<String, String>> defaults, Environment environment) {
		String pod = CloudPlatform.KUBERNETES.isActive(environment) ? environment.getProperty("HOSTNAME") : null;
		if (!StringUtils.hasText(pod)) {
			return defaults;
		}
		return () -> {
			Map<String, String> metadata = new HashMap<>(defaults.get());
			metadata.put(ServiceMetadata.POD, pod);
			return metadata;
		};
	}

}
