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
 * A run that a failover or a deployment skips starts late, once. The new leader submits
 * the whole task to its scheduler, including its work outside this method. That applies
 * to {@code @Scheduled} methods and the tasks of a {@code SchedulingConfigurer}, but not
 * to a task that is given directly to a {@code TaskScheduler}. Only the latest
 * {@code cron} run starts late, within ten minutes, and the others are reported. A
 * {@code fixedDelay} or {@code fixedRate} job starts late unless a leader has started it
 * since the instance joined. A run's first call waits for the first election, and decides
 * for all its calls. That ends once an admitted run has had no link to the leader for 30
 * seconds, or a skipped one has been on the leader for as long. For long jobs, raise
 * {@code spring.task.scheduling.pool.size}.
 * <p>
 * A start-up task, such as a runner, a listener for {@code ApplicationReadyEvent} or a
 * job with only {@code initialDelay}, runs once on each instance that comes to lead, so
 * it must be safe to repeat. Runners and listeners run in their usual order, on a
 * background thread. If one throws, the later ones do not run.
 * <p>
 * A leader yields if a method has failed three times in a row and for 10 seconds, unless
 * that has happened on every other ready candidate within ten minutes.
 * <p>
 * An {@code @Async} job checks for leadership when its thread starts it. A follower that
 * skips a {@code @Transactional} job opens no transaction. A {@code @Retryable} job
 * counts as running until its last attempt ends.
 * <p>
 * A new leader's listener gets the {@code NodeDownEvent} of its predecessor, and those
 * that came while there was no leader, on a background thread. A call for a silent node
 * waits up to 5 s for the other candidates, and is held while this instance may be cut
 * off. A held call runs outside its caller's transaction. Up to 1,024 calls wait, and
 * dropped ones are logged. A waiting call is dropped if its node is up again. With a
 * fixed node name, that can be a new process. Do not hand a lost node's work to another
 * worker in such a call, because the node may only be frozen.
 * <p>
 * A listener is skipped for an event with the reason {@code STOPPED}, whose node may be
 * alive. Give it the event as its parameter. Otherwise it is also called for a node that
 * is up again, and an asynchronous multicaster's calls are dropped instead of held. An
 * {@code @Async} listener that passes on only the node's name must check the reason
 * itself. If a plain listener calls the method just after the leader's crash, the call
 * waits up to 3 seconds, but can still be lost.
 * <p>
 * No other call is passed on, so start-up fails for a broker listener, a request mapping,
 * a {@code @GossipHandler}, a listener of a cluster event or a {@code @PhoenixListener}.
 * It fails for a scheduled {@code @SchedulerLock} method in ShedLock's
 * {@code PROXY_SCHEDULER} mode, where a follower can take the lock. It also fails where
 * the annotation would have no effect: on a lifecycle callback such as
 * {@code @PostConstruct}, on a method that {@code GossipListener.onEvent} calls, and on a
 * bean that an ordered {@code BeanPostProcessor} needs. A standalone instance starts in
 * these cases.
 * <p>
 * When the context closes, a running method gets
 * {@code spring.lifecycle.timeout-per-shutdown-phase}, up to 20 seconds. Connection
 * factories still run meanwhile, but a {@code SmartLifecycle} in its default phase has
 * stopped. A start-up task is interrupted instead. A method that closes the context is
 * not awaited; if it asks another thread to close it, it must not wait for that thread.
 * The successor starts at once, but skips a method while its predecessor still runs it,
 * and for 20 seconds more if the method outlives their link. Start-up fails unless
 * {@code macula.gossip.leader.enabled} or {@code macula.gossip.standalone} is set.
 */
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface LeaderOnly {

}
