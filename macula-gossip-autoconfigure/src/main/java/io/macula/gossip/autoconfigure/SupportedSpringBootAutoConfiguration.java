package io.macula.gossip.autoconfigure;

import io.macula.gossip.autoconfigure.condition.NotScanned;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Conditional;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that defines no beans and fails at
 * start-up on a Spring Boot that is too old. It runs first, before the others can fail
 * with a missing class.
 */
@AutoConfiguration(before = GossipAutoConfiguration.class)
@NotScanned
@Conditional(OnSupportedSpringBoot.class)
public final class SupportedSpringBootAutoConfiguration {

}
