package io.macula.gossip.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.parallel.ResourceLock;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Annotation for a {@code @SpringBootTest}, or a slice such as {@code @WebMvcTest}, that
 * runs the application's cluster services on an in-memory network. The test adds and
 * removes simulated nodes through the {@link GossipTestNetwork} bean. No packets are
 * sent.
 * <p>
 * Simulated nodes leave after each test method. Application contexts that share the same
 * network bean see each other. When JUnit runs tests in parallel, classes with this
 * annotation run one at a time.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ResourceLock("io.macula.gossip.test.GossipTestNetwork")
@ImportAutoConfiguration
public @interface AutoConfigureTestGossip {

}
