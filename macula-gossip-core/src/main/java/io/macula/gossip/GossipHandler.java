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
 * Every trusted node can call the handler. Without a secret or cookie, only nodes on this
 * machine are trusted by default.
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
 * <p>
 * A {@code suspend} function needs {@code kotlinx-coroutines-reactor} and
 * {@code kotlin-reflect}. The bean may be lazy, scoped or proxied. A child context needs
 * the auto-configuration itself, and its handlers are removed when it closes. An invalid
 * method or a duplicate name fails at start-up. Names that start with
 * {@code macula_gossip} are reserved.
 * <p>
 * A message can arrive before its sender's {@link NodeUpEvent}, so the sender's metadata
 * can still be missing. On stop, the current message gets 4 seconds to finish and its
 * response half a second to be delivered. Queued calls fail with {@code PROCESS_ENDED}.
 * After a restart of the service or an address change, new messages wait at most a minute
 * for one that is still running.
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
