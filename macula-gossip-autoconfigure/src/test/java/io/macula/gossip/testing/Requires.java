package io.macula.gossip.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Skips tests whose prerequisite is missing, and prints one line per prerequisite. With
 * {@code CI=true} in the environment, a missing mandatory prerequisite fails them
 * instead.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Repeatable(Requires.All.class)
@ExtendWith(RequiresCondition.class)
public @interface Requires {

	/**
	 * What the tests need.
	 * @return its type
	 */
	Class<? extends Need> value();

	/**
	 * Several needs.
	 */
	@Target({ ElementType.TYPE, ElementType.METHOD })
	@Retention(RetentionPolicy.RUNTIME)
	@Documented
	@Inherited
	@ExtendWith(RequiresCondition.class)
	@interface All {

		/**
		 * The repeated annotations.
		 * @return the annotations
		 */
		Requires[] value();

	}

}
