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
 * EPMD, so tests are isolated from each other. The {@code peers} property,
 * {@code GossipPeerSource} beans and other hosts in {@code erlang-nodes} are ignored.
 * <p>
 * Settings that the application makes in code, in a customizer or for a second cluster,
 * can override this annotation. Packets then go to the hosts that they name. An Erlang
 * node on this machine can also report nodes on other hosts, which are dialled.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Import(LoopbackConfiguration.class)
public @interface EnableGossip {

}
