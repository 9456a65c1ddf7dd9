package io.macula.gossip;

import java.net.InetSocketAddress;
import java.util.List;

/**
 * Snapshot of the status of a {@link GossipClusterService}. Immutable.
 *
 * @param lifecycle the lifecycle state of the service
 * @param group multicast group and port
 * @param protocol wire format of the announcements
 * @param connectionMode the mode that determines when a node is considered connected
 * @param authenticated whether announcements are signed with a secret
 * @param open whether a node can join without a key. This is the case if neither a secret
 * nor a cookie is set, or if the well-known cookie {@code macula} is accepted. In
 * heartbeat mode, it is the case if no secret is set.
 * @param interfaces the interfaces in use; empty if the service is not running
 * @param peers the unicast peers; empty if the service is not running
 * @param refusals rejected datagrams grouped by host and reason, most recent last, at
 * most 64 entries; empty if the service is not running
 * @param problems descriptions of problems that prevent sending or receiving
 * announcements; empty if there are none or the service is not running
 */
public record GossipStatus(Lifecycle lifecycle, InetSocketAddress group, Protocol protocol,
		ConnectionMode connectionMode, boolean authenticated, boolean open, List<GossipInterface> interfaces,
		List<GossipPeer> peers, List<GossipRefusal> refusals, List<String> problems) {

	/**
	 * Create a status. In tests, prefer {@link #builder(InetSocketAddress)}, which
	 * remains compatible when components are added.
	 */
	public GossipStatus {
		interfaces = List.copyOf(interfaces);
		peers = List.copyOf(peers);
		refusals = List.copyOf(refusals);
		problems = List.copyOf(problems);
	}

	/**
	 * Return whether the service is running.
	 * @return whether the service is running
	 */
	public boolean running() {
		return this.lifecycle == Lifecycle.RUNNING;
	}

	/**
	 * Return a builder for a status. By default, the status is that of a running service
	 * with no problems.
	 * @param group multicast group and port
	 * @return the builder
	 */
	public static Builder builder(InetSocketAddress group) {
		return new Builder(group);
	}

	/**
	 * Lifecycle state of a service.
	 */
	public enum Lifecycle {

		/**
		 * The service has never been started.
		 */
		NOT_STARTED,

		/**
		 * The service is running and participates in the cluster.
		 */
		RUNNING,

		/**
		 * The service has been stopped and can be restarted.
		 */
		STOPPED

	}

	/**
	 * Builder for a {@link GossipStatus}. Not thread-safe.
	 */
	public static final class Builder {

		private final InetSocketAddress group;

		private Lifecycle lifecycle = Lifecycle.RUNNING;

		private Protocol protocol = Protocol.MACULA;

		private ConnectionMode connectionMode = ConnectionMode.DISTRIBUTION;

		private boolean authenticated;

		private boolean open;

		private List<GossipInterface> interfaces = List.of();

		private List<GossipPeer> peers = List.of();

		private List<GossipRefusal> refusals = List.of();

		private List<String> problems = List.of();

		private Builder(InetSocketAddress group) {
			this.group = group;
		}

		/**
		 * Set whether the service is running.
		 * @param running {@code true} for running, {@code false} for stopped
		 * @return this builder
		 */
		public Builder running(boolean running) {
			return lifecycle(running ? Lifecycle.RUNNING : Lifecycle.STOPPED);
		}

		/**
		 * Set the lifecycle state of the service.
		 * @param lifecycle the lifecycle state
		 * @return this builder
		 */
		public Builder lifecycle(Lifecycle lifecycle) {
			this.lifecycle = lifecycle;
			return this;
		}

		/**
		 * Set the wire format of the announcements.
		 * @param protocol the format
		 * @return this builder
		 */
		public Builder protocol(Protocol protocol) {
			this.protocol = protocol;
			return this;
		}

		/**
		 * Set the connection mode.
		 * @param connectionMode the mode
		 * @return this builder
		 */
		public Builder connectionMode(ConnectionMode connectionMode) {
			this.connectionMode = connectionMode;
			return this;
		}

		/**
		 * Set whether announcements are signed with a secret.
		 * @param authenticated whether announcements are signed
		 * @return this builder
		 */
		public Builder authenticated(boolean authenticated) {
			this.authenticated = authenticated;
			return this;
		}

		/**
		 * Set whether a node can join without a key.
		 * @param open whether the cluster is open
		 * @return this builder
		 */
		public Builder open(boolean open) {
			this.open = open;
			return this;
		}

		/**
		 * Set the interfaces in use.
		 * @param interfaces the interfaces
		 * @return this builder
		 */
		public Builder interfaces(List<GossipInterface> interfaces) {
			this.interfaces = List.copyOf(interfaces);
			return this;
		}

		/**
		 * Set the unicast peers.
		 * @param peers the peers
		 * @return this builder
		 */
		public Builder peers(List<GossipPeer> peers) {
			this.peers = List.copyOf(peers);
			return this;
		}

		/**
		 * Set the summaries of rejected datagrams.
		 * @param refusals the summaries, most recent last
		 * @return this builder
		 */
		public Builder refusals(List<GossipRefusal> refusals) {
			this.refusals = List.copyOf(refusals);
			return this;
		}

		/**
		 * Set the problems that prevent sending or receiving announcements.
		 * @param problems descriptions of the problems
		 * @return this builder
		 */
		public Builder problems(List<String> problems) {
			this.problems = List.copyOf(problems);
			return this;
		}

		/**
		 * Build the status.
		 * @return the status
		 */
		public GossipStatus build() {
			return new GossipStatus(this.lifecycle, this.group, this.protocol, this.connectionMode, this.authenticated,
					this.open, this.interfaces, this.peers, this.refusals, this.problems);
		}

	}

}
