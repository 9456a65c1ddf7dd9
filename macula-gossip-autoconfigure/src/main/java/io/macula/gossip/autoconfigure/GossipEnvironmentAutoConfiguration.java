package io.macula.gossip.autoconfigure;

import io.macula.gossip.autoconfigure.binding.EmptyVariables;
import io.macula.gossip.autoconfigure.condition.NotScanned;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that checks the environment
 * variables. It has no condition, because an empty variable can disable the starter.
 */
@AutoConfiguration
@NotScanned
@Import(EmptyVariables.class)
public final class GossipEnvironmentAutoConfiguration {

}
