package io.macula.gossip.beam;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a bean method that receives Phoenix.PubSub broadcasts from other nodes. Needs
 * {@code macula.gossip.phoenix.pubsub}.
 * <p>
 * The method has one parameter: the payload's type, a {@link PhoenixMessage} of it, or
 * {@code Term} for the message as it was sent. It is called on a thread of its own, for
 * one message at a time. An exception is logged, and affects only that message.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective(PhoenixListenerReflectiveProcessor.class)
public @interface PhoenixListener {

	/**
	 * The topic. It may end in {@code *}, and may contain placeholders.
	 * @return the topic
	 */
	String value();

	/**
	 * The event in <code>{:event, payload}</code> or
	 * <code>{Module, :event, payload}</code>, or the event of the channel broadcasts, to
	 * receive. By default, every message of the topic is received.
	 * @return the tag or event
	 */
	String event() default "";

}
