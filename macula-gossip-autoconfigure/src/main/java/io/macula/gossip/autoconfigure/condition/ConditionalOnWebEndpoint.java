package io.macula.gossip.autoconfigure.condition;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.macula.gossip.Internal;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;

/**
 * Matches if the endpoint that a bean method returns is exposed over the web. On Java 24
 * and later, Spring Boot 4.0.0 cannot read a configuration class that names
 * {@link EndpointExposure} itself unless Actuator is on the class path.
 */
@Internal
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
public @interface ConditionalOnWebEndpoint {

}
