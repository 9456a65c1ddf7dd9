package io.macula.gossip.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Import;

/**
 * Annotation for a {@code @SpringBootTest} that starts the application's cluster services
 * with real sockets. They use the loopback interface and free ports for announcements and
 * EPMD, so no packets leave this machine and tests are isolated from each other.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Import(LoopbackConfiguration.class)
public @interface EnableGossip {

}
