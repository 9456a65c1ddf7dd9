package io.macula.gossip.autoconfigure.cloud;

import java.util.List;

import io.macula.gossip.autoconfigure.metadata.ApplicationName;
import io.macula.gossip.cloud.CloudLibrary;
import io.macula.gossip.cloud.ServiceNames;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;

/**
 * Warns when Eureka or Consul knows this application under a name that the cluster does
 * not match. Such look-ups fall back to the registry until it is switched off.
 */
final class RegistryNameCheck {

	private static final Log logger = LogFactory.getLog(RegistryNameCheck.class);

	private static final String CONSUL_NAME = "spring.cloud.consul.discovery.service-name";

	private RegistryNameCheck() {
	}

	static void run(ApplicationContext context) {
		String application = ApplicationName.of(context.getEnvironment());
		if (application == null) {
			return;
		}
		Binder binder = Binder.get(context.getEnvironment());
		for (String property : List.of("eureka.instance.appname", "eureka.instance.virtual-host-name")) {
			binder.bind(property, String.class).ifBound((name) -> check(application, name, property));
		}
		String consul = binder.bind(CONSUL_NAME, String.class)
			.orElseGet(() -> CloudLibrary.CONSUL.isPresent(context.getClassLoader()) ? application : "");
		// Consul's client makes a DNS label of the name
		check(application, consul.replaceAll("[^\\p{L}\\p{N}]+", "-"), CONSUL_NAME);
	}

	private static void check(String application, String registered, String property) {
		if (!registered.isBlank() && !ServiceNames.match(application, registered)) {
			logger.warn(
					"The registry knows this application as '%1$s' (%2$s), but the cluster as '%3$s'. Callers that use '%1$s' will find no instance without the registry. Set spring.application.name to that name, or change the callers."
						.formatted(registered, property, application));
		}
	}

}
