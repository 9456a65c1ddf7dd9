package io.macula.gossip.event;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record or bean as an event that reaches the other instances, whether
 * {@link ClusterEventPublisher} or Spring's own publisher takes it. It travels as JSON
 * under the given name. The type must not extend {@code ApplicationEvent}.
 * <p>
 * Unknown and missing fields are tolerated, and so are different Jackson naming
 * strategies. An unknown name is counted and logged. An event that the receiver cannot
 * read, as with an unknown enum constant, also causes a {@link ClusterEventsMissedEvent}.
 * An event from a BEAM node is discarded and logged if it exceeds 1 MiB as JSON, or has a
 * number of more than about 1,000 digits.
 * <p>
 * A generic event implements {@code ResolvableTypeProvider}, as for Spring's own events.
 * The receiver needs a listener for the same type arguments, which are compared by their
 * simple class names. Kotlin data classes need {@code jackson-module-kotlin}.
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
