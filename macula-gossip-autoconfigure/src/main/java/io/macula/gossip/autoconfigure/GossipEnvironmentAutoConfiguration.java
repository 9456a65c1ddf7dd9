package io.macula.gossip.autoconfigure;

import io.macula.gossip.autoconfigure.binding.EmptyVariables;
import io.macula.gossip.support.Advisory;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that checks the environment
 * variables. It has no condition, because an empty variable can disable the starter.
 *
 * @since 0.7.1
 */
@AutoConfiguration
public final class GossipEnvironmentAutoConfiguration {

	/**
	 * Runs before the application's beans, which can fail for lack of the starter's.
	 */
	@Bean
	static BeanFactoryPostProcessor gossipEmptyVariablesCheck(ConfigurableEnvironment environment) {
		return (beans) -> Advisory.check("the environment variables", () -> EmptyVariables.report(environment));
	}

}
