package io.macula.gossip;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a package or type that is public only because Java or Spring requires it. It may
 * change in any release. Applications use {@code io.macula.gossip} and its packages
 * {@code beam}, {@code cache}, {@code etf}, {@code event}, {@code leader},
 * {@code service} and {@code test}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.PACKAGE, ElementType.TYPE })
public @interface Internal {

}
