package io.macula.gossip.contract.job;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.listener.MessageListener;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.beam.PhoenixListener;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventsMissedEvent;
import io.macula.gossip.leader.LeaderOnly;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock.InterceptMode;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.service.annotation.PostExchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that an application does not start if {@link LeaderOnly} would drop work or have
 * no effect. A standalone instance drops nothing, and starts.
 */
@ExtendWith(OutputCaptureExtension.class)
class RefusedJobContractIT {

	private static final String PHOENIX = "macula.gossip.phoenix.pubsub=Shop.PubSub";

	private final Cluster cluster = Cluster.onLoopback();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	static Stream<Arguments> mistakes() {
		return Stream.of(Arguments.of(Listening.class, "container"), Arguments.of(Serving.class, "isLeader()"),
				Arguments.of(Exchanging.class, "isLeader()"), Arguments.of(Handling.class, "getLeader()"),
				Arguments.of(Constructing.class, "ApplicationReadyEvent"),
				Arguments.of(Observing.class, "@EventListener"), Arguments.of(Queueing.class, "container"),
				Arguments.of(Initializing.class, "ApplicationReadyEvent"),
				Arguments.of(Destroying.class, "remove @LeaderOnly"), Arguments.of(Closing.class, "destroyMethod"),
				Arguments.of(AutoClosing.class, "destroyMethod"), Arguments.of(LockedInScheduler.class, "PROXY_METHOD"),
				Arguments.of(LockedWithTwoSchedules.class, "PROXY_METHOD"), Arguments.of(Consuming.class, "container"),
				Arguments.of(Preparing.class, "ApplicationReadyEvent"),
				Arguments.of(Releasing.class, "remove @LeaderOnly"),
				Arguments.of(Disposing.class, "remove @LeaderOnly"), Arguments.of(ShuttingDown.class, "destroyMethod"));
	}

	static Stream<Arguments> clusterEventListeners() {
		return Stream
			.of(ByParameter.class, ByClasses.class, AfterCommit.class, ByEnvelope.class, AnyEnvelope.class,
					ByPayload.class, BySealedType.class, ByInterface.class, ByTypeArgument.class, FromPhoenix.class)
			.map((bean) -> Arguments.of(bean, "Do the work on the instance that publishes"));
	}

	@ParameterizedTest
	@MethodSource({ "mistakes", "clusterEventListeners" })
	void methodThatCannotBeLeaderOnlyShouldBeRefused(Class<?> bean, String fix, CapturedOutput output) {
		assertThatException().isThrownBy(() -> this.cluster.start(Shop.class, (beans) -> beans.registerBean(bean),
				"macula.gossip.leader.enabled=true", PHOENIX));
		assertThat(output).contains("APPLICATION FAILED TO START", fix).containsAnyOf(bean.getSimpleName(), "Ledger");
		assertThat(this.cluster
			.start(Shop.class, (beans) -> beans.registerBean(bean), "macula.gossip.standalone=true", PHOENIX)
			.isRunning()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(classes = { Ledger.class, NotClosing.class, OtherListeners.class, AnyApplicationEvent.class,
			LockedSeparately.class })
	void methodThatOnlyResemblesAMistakeShouldStart(Class<?> bean) {
		assertThat(
				this.cluster.start(Shop.class, (beans) -> beans.registerBean(bean), "macula.gossip.leader.enabled=true")
					.isRunning())
			.isTrue();
	}

	@Test
	void whenShedLockProxiesTheMethodOnlyTheLeaderShouldTakeTheLock() {
		ApplicationContext leader = this.cluster.startCandidate(Shop.class,
				(beans) -> beans.registerBean(LockedInMethod.class));
		ApplicationContext follower = this.cluster.startCandidate(Shop.class,
				(beans) -> beans.registerBean(LockedInMethod.class));
		follower.getBean(LockedInMethod.class).run();
		leader.getBean(LockedInMethod.class).run();
		assertThat(follower.getBean(LockedInMethod.class).locks()).isEmpty();
		assertThat(leader.getBean(LockedInMethod.class).locks()).containsExactly("report");
	}

	@Test
	void leaderShouldNeedTheApplicationsName(CapturedOutput output) {
		String[] unnamed = { "spring.application.name=", "macula.gossip.leader.enabled=true" };
		assertThatException().isThrownBy(() -> this.cluster.start(Shop.class, unnamed));
		assertThat(output).contains("APPLICATION FAILED TO START", "Set spring.application.name");
		assertThat(
				this.cluster.start(Shop.class, StringUtils.addStringToArray(unnamed, "macula.gossip.standalone=true"))
					.isRunning())
			.isTrue();
	}

	@EnableAutoConfiguration
	static class Shop {

	}

	static class Listening {

		@LeaderOnly
		@MessageMapping("orders")
		void run() {
		}

	}

	static class Serving {

		@LeaderOnly
		@PostMapping
		void run() {
		}

	}

	static class Exchanging {

		@LeaderOnly
		@PostExchange
		void run() {
		}

	}

	static class Handling {

		@LeaderOnly
		@GossipHandler("orders")
		void run(String order) {
		}

	}

	static class Constructing {

		@LeaderOnly
		@PostConstruct
		void run() {
		}

	}

	static class Queueing {

		@LeaderOnly
		@SqsListener("orders")
		void run(String order) {
		}

	}

	static class Consuming implements MessageListener<String> {

		@LeaderOnly
		@Override
		public void onMessage(Message<String> order) {
		}

	}

	static class Preparing implements InitializingBean {

		@LeaderOnly
		@Override
		public void afterPropertiesSet() {
		}

	}

	static class Releasing {

		@LeaderOnly
		@PreDestroy
		void run() {
		}

	}

	static class Disposing implements DisposableBean {

		@LeaderOnly
		@Override
		public void destroy() {
		}

	}

	public static class LedgerPool {

		@LeaderOnly
		public void shutdown() {
		}

	}

	static class ShuttingDown {

		@Bean
		LedgerPool pool() {
			return new LedgerPool();
		}

	}

	public static class Ledger {

		@LeaderOnly
		public void open() {
		}

		@LeaderOnly
		public void close() {
		}

	}

	static class Initializing {

		@Bean(initMethod = "open", destroyMethod = "")
		Ledger ledger() {
			return new Ledger();
		}

	}

	static class Destroying {

		@Bean(destroyMethod = "open")
		Ledger ledger() {
			return new Ledger();
		}

	}

	static class Closing {

		@Bean
		Ledger ledger() {
			return new Ledger();
		}

	}

	static class AutoClosing extends Ledger implements AutoCloseable {

	}

	static class NotClosing {

		@Bean(destroyMethod = "")
		Ledger ledger() {
			return new Ledger();
		}

	}

	static class Observing implements GossipListener {

		@LeaderOnly
		@Override
		public void onNodeDown(NodeDownEvent event) {
		}

	}

	sealed interface Change {

	}

	@ClusterEvent("ordered")
	record Ordered() implements Change {
	}

	record Viewed() implements Change {
	}

	static class ByParameter {

		@LeaderOnly
		@EventListener
		void run(Ordered event) {
		}

	}

	static class ByClasses {

		@LeaderOnly
		@EventListener({ Viewed.class, Ordered.class })
		void run() {
		}

	}

	static class AfterCommit {

		@LeaderOnly
		@TransactionalEventListener(classes = Ordered.class, fallbackExecution = true)
		void run(Object event) {
		}

	}

	static class ByEnvelope {

		@LeaderOnly
		@EventListener
		void run(ClusterEventEnvelope<Ordered> event) {
		}

	}

	static class AnyEnvelope {

		@LeaderOnly
		@EventListener(ClusterEventEnvelope.class)
		void run() {
		}

	}

	static class ByPayload {

		@LeaderOnly
		@EventListener
		void run(PayloadApplicationEvent<Ordered> event) {
		}

	}

	static class BySealedType {

		@LeaderOnly
		@EventListener
		void run(Change event) {
		}

	}

	static class ByInterface implements ApplicationListener<ClusterEventEnvelope<Ordered>> {

		@LeaderOnly
		@Override
		public void onApplicationEvent(ClusterEventEnvelope<Ordered> event) {
		}

	}

	abstract static class GenericListener<E extends ApplicationEvent> implements ApplicationListener<E> {

		@LeaderOnly
		@Override
		public void onApplicationEvent(E event) {
		}

	}

	static class ByTypeArgument extends GenericListener<PayloadApplicationEvent<Ordered>> {

	}

	static class AnyApplicationEvent extends GenericListener<ApplicationEvent> {

	}

	static class FromPhoenix {

		@LeaderOnly
		@PhoenixListener("orders")
		void run(String order) {
		}

	}

	static class OtherListeners {

		@LeaderOnly
		@EventListener
		void local(Viewed event) {
		}

		@LeaderOnly
		@EventListener(Viewed.class)
		void narrowed(Change event) {
		}

		@LeaderOnly
		@EventListener
		void any(Object event) {
		}

		@LeaderOnly
		@EventListener
		void anyApplicationEvent(ApplicationEvent event) {
		}

		@LeaderOnly
		@EventListener
		void anyPayload(PayloadApplicationEvent<?> event) {
		}

		@LeaderOnly
		@EventListener
		void down(NodeDownEvent event) {
		}

		@LeaderOnly
		@EventListener
		void missed(ClusterEventsMissedEvent event) {
		}

		@LeaderOnly
		void noListener(Ordered event) {
		}

		@EventListener
		void everywhere(Ordered event) {
		}

	}

	static class Locking {

		private final List<String> locks = new CopyOnWriteArrayList<>();

		@Bean
		LockProvider lockProvider() {
			return (lock) -> {
				this.locks.add(lock.getName());
				return Optional.empty();
			};
		}

		List<String> locks() {
			return this.locks;
		}

	}

	@SuppressWarnings({ "deprecation", "removal" })
	@EnableSchedulerLock(defaultLockAtMostFor = "1m", interceptMode = InterceptMode.PROXY_SCHEDULER)
	static class LockedInScheduler extends Locking {

		@LeaderOnly
		@Scheduled(cron = "@yearly")
		@SchedulerLock(name = "report")
		void run() {
		}

	}

	@SuppressWarnings({ "deprecation", "removal" })
	@EnableSchedulerLock(defaultLockAtMostFor = "1m", interceptMode = InterceptMode.PROXY_SCHEDULER)
	static class LockedWithTwoSchedules extends Locking {

		@LeaderOnly
		@Scheduled(cron = "@yearly")
		@Scheduled(cron = "@monthly")
		@SchedulerLock(name = "report")
		void run() {
		}

	}

	@SuppressWarnings({ "deprecation", "removal" })
	@EnableSchedulerLock(defaultLockAtMostFor = "1m", interceptMode = InterceptMode.PROXY_SCHEDULER)
	static class LockedSeparately extends Locking {

		@LeaderOnly
		@Scheduled(cron = "@yearly")
		void onLeader() {
		}

		@Scheduled(cron = "@yearly")
		@SchedulerLock(name = "report")
		void withLock() {
		}

		@LeaderOnly
		@SchedulerLock(name = "report")
		void unscheduled() {
		}

	}

	@EnableSchedulerLock(defaultLockAtMostFor = "1m", interceptMode = InterceptMode.PROXY_METHOD)
	static class LockedInMethod extends Locking {

		@LeaderOnly
		@Scheduled(cron = "@yearly")
		@SchedulerLock(name = "report")
		void run() {
		}

	}

}
