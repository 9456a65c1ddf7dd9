package io.macula.gossip.grpc;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;

import io.grpc.NameResolver;
import io.grpc.SynchronizationContext;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.ThreadShortage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link GossipNameResolver} while gRPC's executors cannot start a thread. An
 * error in the synchronization context would break the channel for good.
 */
class ResolverShortageIT {

	private final ThreadShortage shortage = new ThreadShortage();

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(this.shortage);

	private final List<Throwable> errors = new CopyOnWriteArrayList<>();

	private final SynchronizationContext context = new SynchronizationContext((thread, ex) -> this.errors.add(ex));

	private final SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();

	private final GossipClusterService cluster = new GossipClusterBuilder(this.scheduler).standalone(true)
		.interval(Duration.ofMillis(100))
		.build();

	private final AtomicInteger lookUps = new AtomicInteger();

	@BeforeEach
	void beginShortage() {
		this.cluster.start();
		Awaitility.await().until(() -> !this.cluster.isJoining());
		this.shortage.begin();
	}

	@AfterEach
	void close() {
		this.timer.shutdownNow();
		this.cluster.stop();
		this.scheduler.close();
	}

	@Test
	void firstLookUpShouldRunAfterTheShortage() {
		start((task) -> this.shortage.newThread(task).start());
		assertLookUpAfterShortage(1);
	}

	@Test
	void refreshShouldRunAfterTheShortage() {
		this.context.execute(start(Runnable::run)::refresh);
		assertLookUpAfterShortage(2);
	}

	@Test
	void changeOfANodeShouldBeResolvedAfterTheShortage() {
		start(Runnable::run);
		this.cluster.putMetadata("zone", "west");
		assertLookUpAfterShortage(2);
	}

	private NameResolver start(Executor offload) {
		NameResolver resolver = new GossipNameResolver("orders", FeatureNode.of(this.cluster),
				this.lookUps::incrementAndGet,
				NameResolver.Args.newBuilder()
					.setOffloadExecutor(offload)
					.setScheduledExecutorService(this.timer)
					.setSynchronizationContext(this.context)
					.setServiceConfigParser(mock(NameResolver.ServiceConfigParser.class))
					.setProxyDetector((address) -> null)
					.setDefaultPort(1)
					.build());
		this.context.execute(() -> resolver.start(mock(NameResolver.Listener2.class)));
		return resolver;
	}

	private void assertLookUpAfterShortage(int number) {
		this.shortage.awaitFailure("application");
		assertThat(this.lookUps).hasValue(number - 1);
		this.shortage.end();
		assertThat(this.errors).isEmpty();
		Awaitility.await().untilAsserted(() -> assertThat(this.lookUps).hasValue(number));
	}

}
