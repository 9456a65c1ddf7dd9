package io.macula.gossip.event;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record or bean as an event that {@link ClusterEventPublisher} can send to other
 * nodes. It travels as JSON under the given name. The type must not extend
 * {@code ApplicationEvent}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ClusterEvent {

	/**
	 * The event's name on the wire. Applications that exchange the event use the same
	 * name, and need not share the class.
	 * @return 1 to 255 characters, unique within the application
	 */
	String value();

}
