package io.macula.gossip.grpc;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.macula.gossip.GossipNode;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.cloud.ServiceNames;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.feature.JoinProgress;
import io.macula.gossip.routing.NodeAddresses;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Resolves an application's name to its ready, trusted instances in rotation. Owned by
 * the channel's synchronization context; look-ups may block, and run on the offload
 * executor, one at a time.
 */
final class GossipNameResolver extends NameResolver {

	private static final Log logger = LogFactory.getLog(GossipNameResolver.class);

	private static final long RETRY_MILLIS = 250;

	/**
	 * Replaces the last addresses, because round_robin keeps its connections after an
	 * error or an empty result. It is unresolved, so it fails without a packet.
	 */
	private static final List<EquivalentAddressGroup> NOWHERE = List
		.of(new EquivalentAddressGroup(InetSocketAddress.createUnresolved("no-instance.invalid", 0)));

	private final String service;

	private final FeatureNode cluster;

	private final Runnable startNode;

	private final Args args;

	private @Nullable Listener2 listener;

	private @Nullable Runnable stopWatching;

	private @Nullable List<GossipNode> resolved;

	private boolean resolving;

	private boolean hasAddresses;

	private boolean failed;

	private boolean retryPending;

	private Set<String> problems = Set.of();

	GossipNameResolver(String service, FeatureNode cluster, Runnable startNode, Args args) {
		this.service = service;
		this.cluster = cluster;
		this.startNode = startNode;
		this.args = args;
	}

	@Override
	public String getServiceAuthority() {
		return ServiceNames.key(this.service).replace('_', '-');
	}

	@Override
	public void start(Listener2 listener) {
		this.listener = listener;
		this.stopWatching = this.cluster.watchTrustedNodes(
				() -> this.args.getSynchronizationContext().execute(this::update),
				this.args.getScheduledExecutorService());
		update();
	}

	@Override
	public void refresh() {
		// A failure to connect to NOWHERE hides the error that names the service
		if (this.listener != null && this.failed && !isRetryAfterError()) {
			this.listener.onError(unavailable());
		}
		retryLater();
	}

	/**
	 * The channel logs each error, and refreshes after it. That hides nothing, and
	 * another error would start the next round. Only the stack shows the reason for a
	 * refresh.
	 */
	static boolean isRetryAfterError() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.anyMatch((frame) -> frame.getClassName().endsWith("$DelayedNameResolverRefresh")));
	}

	@Override
	public void shutdown() {
		this.listener = null;
		if (this.stopWatching != null) {
			this.stopWatching.run();
		}
	}

	private void update() {
		if (this.listener == null || this.resolving || this.cluster.service().getTrustedNodes().equals(this.resolved)) {
			return;
		}
		this.resolving = true;
		this.resolved = this.cluster.service().getTrustedNodes();
		Executor offload = this.cluster.retrying(Objects.requireNonNull(this.args.getOffloadExecutor()));
		CompletableFuture.supplyAsync(this::lookUp, offload).whenCompleteAsync((found, failure) -> {
			this.resolving = false;
			if (this.listener != null && failure != null) {
				this.listener.onError(unavailable().withCause(failure));
			}
			else if (this.listener != null) {
				report(found, this.listener);
			}
			update();
		}, this.args.getSynchronizationContext());
	}

	private void report(LookUp found, Listener2 listener) {
		List<EquivalentAddressGroup> addresses = found.addresses();
		boolean callsWait = addresses.isEmpty() && found.findingNodes();
		if (callsWait || !this.problems.isEmpty()) {
			retryLater();
		}
		if (callsWait) {
			return;
		}
		boolean reported = this.failed;
		this.failed = addresses.isEmpty();
		if (this.hasAddresses || !this.failed) {
			listener.onResult2(ResolutionResult.newBuilder()
				.setAddressesOrError(StatusOr.fromValue(this.failed ? NOWHERE : addresses))
				.build());
		}
		this.hasAddresses = !this.failed;
		if (this.failed && !reported) {
			listener.onError(unavailable());
		}
	}

	/**
	 * Repeat the look-up, because DNS and the end of joining change no node.
	 */
	private void retryLater() {
		if (!this.retryPending) {
			Executor later = this.cluster.retrying((task) -> this.args.getScheduledExecutorService()
				.schedule(task, RETRY_MILLIS, TimeUnit.MILLISECONDS));
			later.execute(() -> this.args.getSynchronizationContext().execute(() -> {
				this.retryPending = false;
				this.resolved = null;
				update();
			}));
			this.retryPending = true;
		}
	}

	private Status unavailable() {
		return Status.UNAVAILABLE
			.withDescription("The cluster has no ready instance of '%s' with a gRPC server".formatted(this.service));
	}

	private LookUp lookUp() {
		this.startNode.run();
		boolean findingNodes = new JoinProgress(this.cluster).isFindingNodes();
		List<GossipNode> nodes = this.cluster.service().getTrustedNodes();
		String key = ServiceNames.resolve(this.service, nodes);
		List<EquivalentAddressGroup> addresses = new ArrayList<>();
		Set<String> problems = new HashSet<>();
		for (GossipNode node : nodes) {
			if (node.isReady() && node.metadata().containsKey(ServiceMetadata.GRPC_PORT)
					&& key.equals(ServiceNames.key(Objects.toString(node.application(), "")))) {
				try {
					InetSocketAddress address = NodeAddresses.grpc(node);
					addresses.add(new EquivalentAddressGroup(
							new InetSocketAddress(InetAddress.getByName(address.getHostString()), address.getPort())));
				}
				catch (IllegalArgumentException | UnknownHostException ex) {
					problems.add("Leaving %s out of gRPC discovery: %s.".formatted(node.name(), ex.getMessage()));
				}
			}
		}
		problems.stream().filter((problem) -> !this.problems.contains(problem)).forEach(logger::warn);
		this.problems = problems;
		return new LookUp(addresses, findingNodes);
	}

	/**
	 * The result of a look-up.
	 *
	 * @param addresses those of the instances
	 * @param findingNodes whether the node was in its first intervals before it read them
	 */
	private record LookUp(List<EquivalentAddressGroup> addresses, boolean findingNodes) {
	}

}
