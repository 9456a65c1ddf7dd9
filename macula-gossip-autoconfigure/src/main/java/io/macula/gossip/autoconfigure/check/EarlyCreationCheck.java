package io.macula.gossip.autoconfigure.check;

import io.macula.gossip.Internal;
import io.macula.gossip.autoconfigure.lifecycle.PostProcessors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/**
 * Warns if the service is created before Spring Boot can bind its properties.
 */
@Internal
public final class EarlyCreationCheck {

	private static final Log logger = LogFactory.getLog(EarlyCreationCheck.class);

	private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("macula.gossip");

	private EarlyCreationCheck() {
	}

	public static void run(BeanFactory beans, Environment environment) {
		if (!PostProcessors.bindProperties(beans) && hasProperties(environment)) {
			logger.warn(
					"The macula.gossip properties are ignored, even a secret, because a BeanFactoryPostProcessor or a PriorityOrdered BeanPostProcessor needs the GossipClusterService. Inject it there with ObjectProvider, and get it after start-up.");
		}
	}

	private static boolean hasProperties(Environment environment) {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source instanceof IterableConfigurationPropertySource names
					&& names.stream().anyMatch(EarlyCreationCheck::needsBinding)) {
				return true;
			}
		}
		return false;
	}

	/**
	 * The conditions read the switches from the environment.
	 */
	private static boolean needsBinding(ConfigurationPropertyName name) {
		return PREFIX.isAncestorOf(name)
				&& !"enabled".equals(name.getLastElement(ConfigurationPropertyName.Form.UNIFORM));
	}

}
