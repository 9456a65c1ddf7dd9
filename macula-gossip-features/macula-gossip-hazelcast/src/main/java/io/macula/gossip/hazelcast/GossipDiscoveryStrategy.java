package io.macula.gossip.hazelcast;

import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import com.hazelcast.cluster.Address;
import com.hazelcast.spi.discovery.DiscoveryNode;
import com.hazelcast.spi.discovery.DiscoveryStrategy;
import com.hazelcast.spi.discovery.SimpleDiscoveryNode;
import io.macula.gossip.CallException;
import io.macula.gossip.NodeName;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Finds the Hazelcast members on the trusted nodes. Hazelcast joins the first members
 * that it is given, or else founds a cluster. So of members that start together only the
 * one with the lowest node name is given none, and the others wait for it.
 */
final class GossipDiscoveryStrategy implements DiscoveryStrategy {

	private static final Log logger = LogFactory.getLog(GossipDiscoveryStrategy.class);

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration POLL = Duration.ofMillis(100);

	/**
	 * While discovered nodes are still connecting, the initial delay is extended up to
	 * this factor.
	 */
	private static final int MAX_DELAYS = 4;

	/**
	 * How long after that a member waits for one that does not respond.
	 */
	private static final Duration FOUNDER_TIMEOUT = Duration.ofSeconds(30);

	private final FeatureNode cluster;

	private final LocalMembers local;

	private final Duration initialDelay;

	private final AtomicReference<@Nullable List<MemberState>> firstMembers = new AtomicReference<>();

	private volatile MemberState self;

	GossipDiscoveryStrategy(FeatureNode cluster, LocalMembers local, Duration initialDelay, String clusterName,
			Address address) {
		this.cluster = cluster;
		this.local = local;
		this.initialDelay = initialDelay;
		this.self = new MemberState(clusterName, address.getHost(), address.getPort(), false);
	}

	@Override
	public void start() {
		this.local.put(this, this.self);
		this.firstMembers.set(this.cluster.service().isRunning() ? awaitMembers() : List.of());
		this.self = new MemberState(this.self.cluster(), this.self.host(), this.self.port(), true);
		this.local.put(this, this.self);
	}

	/**
	 * Wait until there are members to join, or it is this member's turn to found the
	 * cluster.
	 */
	private List<MemberState> awaitMembers() {
		long begun = System.nanoTime();
		long joined = begun;
		while (!Thread.currentThread().isInterrupted()) {
			Duration waited = Duration.ofNanos(System.nanoTime() - begun);
			boolean connecting = this.cluster.service().isConnecting();
			boolean joining = this.cluster.service().isJoining();
			Survey survey = survey();
			if (!survey.joinable().isEmpty() || (survey.first() && !joining
					&& waited.compareTo(this.initialDelay.multipliedBy(connecting ? MAX_DELAYS : 1)) >= 0)) {
				return survey.joinable();
			}
			joined = joining ? System.nanoTime() : joined;
			if (System.nanoTime()
					- joined >= this.initialDelay.multipliedBy(MAX_DELAYS).plus(FOUNDER_TIMEOUT).toNanos()) {
				logger.warn("Founding a Hazelcast cluster after waiting %d s for another node to do so"
					.formatted(waited.toSeconds()));
				break;
			}
			LockSupport.parkNanos(POLL.toNanos());
		}
		return List.of();
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	private Survey survey() {
		NodeName own = this.cluster.service().getNodeName();
		Map<NodeName, CompletableFuture<@Nullable Object>> calls = new HashMap<>();
		for (NodeName node : this.local.nodesFor(this.self.cluster())) {
			calls.put(node,
					this.cluster.call(node, LocalMembers.PROCESS, this.self.cluster(), Object.class, CALL_TIMEOUT));
		}
		List<MemberState> joinable = new ArrayList<>(this.local.joinableBy(this.self));
		boolean first = true;
		for (Map.Entry<NodeName, CompletableFuture<@Nullable Object>> call : calls.entrySet()) {
			try {
				MemberState member = MemberState.read(call.getValue().join());
				if (member != null && member.cluster().equals(this.self.cluster())) {
					first &= own != null && own.compareTo(call.getKey()) < 0;
					if (member.joinable()) {
						joinable.add(member);
					}
				}
			}
			catch (CompletionException ex) {
				// Most nodes have no member. One that is slow to respond may have.
				first &= !(ex.getCause() instanceof CallException failure
						&& failure.getReason() == CallException.Reason.TIMED_OUT);
			}
		}
		return new Survey(joinable, first);
	}

	@Override
	public Iterable<DiscoveryNode> discoverNodes() {
		List<MemberState> first = this.firstMembers.getAndSet(null);
		List<DiscoveryNode> nodes = new ArrayList<>();
		for (MemberState member : (first != null) ? first : survey().joinable()) {
			try {
				nodes.add(new SimpleDiscoveryNode(new Address(member.host(), member.port())));
			}
			catch (UnknownHostException ex) {
				logger.warn("Skipping the Hazelcast member at '%s': the host does not resolve"
					.formatted(LogText.sanitize(member.host())));
			}
		}
		return nodes;
	}

	@Override
	public void destroy() {
		this.local.remove(this);
	}

	@Override
	public Map<String, String> discoverLocalMetadata() {
		return Map.of();
	}

	/**
	 * What the other nodes report.
	 *
	 * @param joinable the members that can be joined
	 * @param first whether no other member should found the cluster instead of this one
	 */
	private record Survey(List<MemberState> joinable, boolean first) {
	}

}
