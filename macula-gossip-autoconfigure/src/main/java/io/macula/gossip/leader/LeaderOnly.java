package io.macula.gossip.leader;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method only on the {@link Leadership leader}, and skips it on the other
 * instances. Meant for {@code @Scheduled} methods. The method must not be private, static
 * or final. It must return {@code void} or a type such as {@code Mono}, or be a Kotlin
 * {@code suspend} function without a result; it counts as running until it completes. As
 * with {@code @Transactional}, a call from within the same bean is not intercepted.
 * <p>
 * A {@code fixedDelay} or {@code fixedRate} job, or a start-up task such as a listener
 * for {@code ApplicationReadyEvent}, that an instance has skipped is run once when that
 * instance leads, unless a leader has started it since the instance joined. A
 * {@code cron} job is not. The annotation has no effect on {@code @PostConstruct}
 * methods.
 * <p>
 * A leader that steps down waits up to 20 seconds for running methods before its
 * successor starts. The successor then skips a method while its connected predecessor
 * still runs it. Start-up fails unless {@code macula.gossip.leader.enabled} is set.
 */
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface LeaderOnly {

}
