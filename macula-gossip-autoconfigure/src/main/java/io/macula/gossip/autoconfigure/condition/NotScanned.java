package io.macula.gossip.autoconfigure.condition;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.macula.gossip.Internal;

import org.springframework.context.annotation.Conditional;

/**
 * Hides a class from an application's scan that covers {@code io.macula}. The scan would
 * register a nested configuration without the conditions of its enclosing class, and an
 * auto-configuration before the beans that it looks for. Spring Boot's own filter omits
 * the nested ones, and a plain {@code @ComponentScan} does not have it.
 */
@Internal
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Conditional(OutsideComponentScan.class)
public @interface NotScanned {

}
