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
import java.util.concurrent.TimeUnit;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.cloud.NodeAddresses;
import io.macula.gossip.cloud.ServiceNames;
import io.macula.gossip.support.ServiceInternals;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Resolves an application's name to its ready, trusted instances in rotation. It polls
 * the service's snapshot, because the local node's changes are no events. Owned by the
 * channel's synchronization context; look-ups may block, and run on the offload executor,
 * one at a time.
 */
final class GossipNameResolver extends NameResolver {

	private static final Log logger = LogFactory.getLog(GossipNameResolver.class);

	private static final long POLL_MILLIS = 50;

	/**
	 * Replaces the last addresses, because round_robin keeps its connections after an
	 * error or an empty result. It is unresolved, so it fails without a packet.
	 */
	private static final List<EquivalentAddressGroup> NOWHERE = List
		.of(new EquivalentAddressGroup(InetSocketAddress.createUnresolved("no-instance.invalid", 0)));

	private final String service;

	private final GossipClusterService cluster;

	private final Runnable startNode;

	private final Args args;

	private SynchronizationContext.@Nullable ScheduledHandle polling;

	private @Nullable List<GossipNode> resolved;

	private boolean resolving;

	private boolean hasAddresses;

	private Runnable repeatError = () -> {
	};

	private SynchronizationContext.@Nullable ScheduledHandle retry;

	private Set<String> problems = Set.of();

	GossipNameResolver(String service, GossipClusterService cluster, Runnable startNode, Args args) {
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
		// A failure to connect to NOWHERE hides the error that names the service
		this.repeatError = () -> {
			if (!this.hasAddresses && this.resolved != null) {
				listener.onError(unavailable());
			}
		};
		this.polling = this.args.getSynchronizationContext()
			.scheduleWithFixedDelay(() -> poll(listener), 0, POLL_MILLIS, TimeUnit.MILLISECONDS,
					this.args.getScheduledExecutorService());
	}

	@Override
	public void refresh() {
		this.repeatError.run();
		this.resolved = null;
	}

	@Override
	public void shutdown() {
		if (this.polling != null) {
			this.polling.cancel();
			this.polling = null;
		}
	}

	private void poll(Listener2 listener) {
		if (this.resolving || this.resolved == this.cluster.getTrustedNodes()) {
			return;
		}
		this.resolving = true;
		CompletableFuture.supplyAsync(this::lookUp, Objects.requireNonNull(this.args.getOffloadExecutor()))
			.whenCompleteAsync((found, failure) -> {
				this.resolving = false;
				if (this.polling == null) {
					return;
				}
				if (failure != null) {
					this.resolved = this.cluster.getTrustedNodes();
					listener.onError(unavailable().withCause(failure));
				}
				else {
					report(found, listener);
				}
			}, this.args.getSynchronizationContext());
	}

	private void report(Found found, Listener2 listener) {
		if (found.addresses().isEmpty() && ServiceInternals.of(this.cluster).isFindingNodes()) {
			// Calls wait for the next poll
			return;
		}
		boolean hadAddresses = this.hasAddresses;
		this.hasAddresses = !found.addresses().isEmpty();
		this.resolved = found.nodes();
		if (hadAddresses || this.hasAddresses) {
			listener.onResult2(ResolutionResult.newBuilder()
				.setAddressesOrError(StatusOr.fromValue(this.hasAddresses ? found.addresses() : NOWHERE))
				.build());
		}
		this.repeatError.run();
		if (!this.problems.isEmpty() && (this.retry == null || !this.retry.isPending())) {
			this.retry = this.args.getSynchronizationContext()
				.schedule(() -> this.resolved = null, 1, TimeUnit.SECONDS, this.args.getScheduledExecutorService());
		}
	}

	private Status unavailable() {
		return Status.UNAVAILABLE
			.withDescription("The cluster has no ready instance of '%s' with a gRPC server".formatted(this.service));
	}

	private Found lookUp() {
		this.startNode.run();
		List<GossipNode> nodes = this.cluster.getTrustedNodes();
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
		return new Found(nodes, addresses);
	}

	private record Found(List<GossipNode> nodes, List<EquivalentAddressGroup> addresses) {
	}

}
