package io.macula.gossip;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a bean method as the handler for messages that other nodes send to the given
 * name, equivalent to {@link GossipMessenger#register}. Messages for a name are handled
 * one at a time, in arrival order.
 * <p>
 * Every connected node can call the handler, trusted or not. Without a secret or cookie,
 * that is any host on the network.
 * <p>
 * The method may declare a payload parameter, to whose type the payload is converted, and
 * a {@link NodeName} parameter for the sender. Alternatively, it may declare a single
 * {@link GossipMessage} parameter.
 * <p>
 * The return value is the response to a call, and a {@code void} method responds with
 * {@code null}. If the method returns a {@code CompletionStage} or a {@code Mono}, or is
 * a Kotlin {@code suspend} function, its result is the response, and the next message is
 * not handled until it completes. An exception thrown by the method is logged and fails
 * the call.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective(GossipHandlerReflectiveProcessor.class)
public @interface GossipHandler {

	/**
	 * The name of the handler, 1 to 255 characters. {@code ${…}} placeholders are
	 * resolved.
	 * @return the name
	 */
	String value();

	/**
	 * The cluster to register the handler with, if the application joins more than one.
	 * @return the name of the cluster, or empty for the cluster whose service is injected
	 * by default
	 */
	String cluster() default "";

}
