package io.macula.gossip.autoconfigure;

import io.macula.gossip.autoconfigure.binding.EmptyVariables;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that checks the environment
 * variables. It has no condition, because an empty variable can disable the starter.
 */
@AutoConfiguration
@Import(EmptyVariables.class)
public final class GossipEnvironmentAutoConfiguration {

}
