package io.macula.gossip.leader;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Runs a method only on the {@link Leadership leader}, and skips it on the other
 * instances. Meant for {@code @Scheduled} methods. The method must not be private, static
 * or final, nor in a final class. It must return {@code void} or a type such as
 * {@code Mono}, or be a Kotlin {@code suspend} function without a result; it counts as
 * running until it completes. As with {@code @Transactional}, a call from within the same
 * bean is not intercepted.
 * <p>
 * A start-up task, such as a runner or a listener for {@code ApplicationReadyEvent}, runs
 * once on each instance that comes to lead, so it must be safe to repeat. The skipped
 * first run of a {@code fixedDelay} or {@code fixedRate} job is caught up when the
 * instance leads, unless a leader has started the job since the instance joined. A missed
 * {@code cron} run is reported, and not caught up. The annotation has no effect on
 * {@code @PostConstruct} methods.
 * <p>
 * A new leader's listener gets the {@code NodeDownEvent} of its predecessor, and those
 * that came while there was no leader. It is skipped for an event with the reason
 * {@code STOPPED}, whose node may be alive. No other call is passed on, so do not
 * annotate a queue listener, a request mapping or a {@code @GossipHandler}.
 * <p>
 * When the context closes, a running method gets
 * {@code spring.lifecycle.timeout-per-shutdown-phase}, up to 20 seconds. A start-up task
 * is interrupted instead. The successor starts at once, but skips a method while its
 * predecessor still runs it. Start-up fails unless {@code macula.gossip.leader.enabled}
 * or {@code macula.gossip.standalone} is set.
 */
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface LeaderOnly {

}
