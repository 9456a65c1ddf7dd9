package io.macula.gossip.grpc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.grpc.internal.RetryingNameResolver;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link GossipNameResolver}. To detect that gRPC is retrying a failed look-up,
 * the resolver searches the call stack for gRPC's internal class
 * {@code DelayedNameResolverRefresh}. This test fails if gRPC renames that class.
 */
class GossipNameResolverIT {

	@Test
	void resolverShouldDetectWhetherGrpcIsRetryingAFailedResolution() {
		ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
		CompletableFuture<Boolean> retry = new CompletableFuture<>();
		SynchronizationContext context = new SynchronizationContext((thread, ex) -> retry.completeExceptionally(ex));
		NameResolver.Args args = NameResolver.Args.newBuilder()
			.setDefaultPort(1)
			.setProxyDetector((address) -> null)
			.setSynchronizationContext(context)
			.setScheduledExecutorService(timer)
			.setServiceConfigParser(mock(NameResolver.ServiceConfigParser.class))
			.build();
		NameResolver failing = mock(NameResolver.class);
		willAnswer((call) -> {
			call.<NameResolver.Listener2>getArgument(0).onError(Status.UNAVAILABLE);
			return null;
		}).given(failing).start(any(NameResolver.Listener2.class));
		willAnswer((call) -> retry.complete(GossipNameResolver.isRetryAfterError())).given(failing).refresh();
		try {
			context.execute(() -> RetryingNameResolver.wrap(failing, args).start(mock(NameResolver.Listener2.class)));
			assertThat(retry).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(true);
			assertThat(GossipNameResolver.isRetryAfterError()).isFalse();
		}
		finally {
			timer.shutdownNow();
		}
	}

}
