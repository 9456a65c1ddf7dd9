package io.macula.gossip.grpc;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.grpc.Attributes;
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
	 * Unlike round_robin, this policy closes its connections when there is no address.
	 */
	private static final Map<String, ?> PICK_FIRST = Map.of("loadBalancingConfig",
			List.of(Map.of("pick_first", Map.of())));

	private static final Attributes.Key<String> SERVICE = Attributes.Key.create("service");

	private final String service;

	private final GossipClusterService cluster;

	private final Runnable startNode;

	private final Args args;

	private SynchronizationContext.@Nullable ScheduledHandle polling;

	private @Nullable List<GossipNode> resolved;

	private boolean resolving;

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
		this.polling = this.args.getSynchronizationContext()
			.scheduleWithFixedDelay(() -> poll(listener), 0, POLL_MILLIS, TimeUnit.MILLISECONDS,
					this.args.getScheduledExecutorService());
	}

	@Override
	public void refresh() {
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
		ResolutionResult.Builder result = ResolutionResult.newBuilder()
			.setAddressesOrError(StatusOr.fromValue(found.addresses()))
			.setAttributes(Attributes.newBuilder().set(SERVICE, this.service).build());
		if (!found.addresses().isEmpty()) {
			listener.onResult2(result.build());
		}
		else if (ServiceInternals.of(this.cluster).isFindingNodes()) {
			// Calls wait for the next poll
			return;
		}
		else {
			listener.onResult2(
					result.setServiceConfig(this.args.getServiceConfigParser().parseServiceConfig(PICK_FIRST)).build());
			listener.onError(unavailable());
		}
		this.resolved = found.nodes();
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
