package io.macula.gossip;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Snapshot of a node as seen by the local node. Immutable.
 * <p>
 * Two snapshots of one node are usually not equal, so use {@link #name()} as the key of a
 * set or map.
 * <p>
 * To send an event as JSON, send its node, because the event's source is the whole
 * service. JSON and {@link #metadata()} include any credentials in the metadata.
 *
 * @param name name of the node
 * @param state the membership state
 * @param address the source address of its last announcement
 * @param discoveredAt when it was discovered, by the local clock
 * @param connectedAt when it last came up; {@code null} if it is not up
 * @param lastHeardAt when its last announcement was received, by the local clock
 * @param lastError a description of why it is not up; {@code null} if it is up
 * @param metadata the metadata that it published over its link; empty if it published
 * none
 * @param application its {@code spring.application.name}; {@code null} if it published
 * none, as is the default for BEAM nodes
 * @param ready whether it is connected and its application accepts traffic
 */
public record GossipNode(NodeName name, NodeState state, InetAddress address, Instant discoveredAt,
		@Nullable Instant connectedAt, Instant lastHeardAt, @Nullable String lastError, Map<String, String> metadata,
		@Nullable String application, boolean ready) {

	/**
	 * Create a node. In tests, prefer {@link #builder(NodeName)}, which remains
	 * compatible when components are added.
	 */
	public GossipNode {
		metadata = Map.copyOf(metadata);
		ready = ready && state != NodeState.DISCOVERED;
	}

	/**
	 * Return a builder for a node. By default, the node is connected as of now and has
	 * the loopback address.
	 * @param name name of the node
	 * @return the builder
	 */
	public static Builder builder(NodeName name) {
		return new Builder(name);
	}

	/**
	 * Return whether the node is up.
	 * @return whether it is up, even if suspected
	 */
	public boolean isConnected() {
		return this.state != NodeState.DISCOVERED;
	}

	/**
	 * Return whether the node is connected and its application accepts traffic. A
	 * connected node that does not report readiness, such as a BEAM node, is considered
	 * ready.
	 * @return whether it is ready
	 */
	public boolean isReady() {
		return this.ready;
	}

	/**
	 * Describe this node, with the credentials in its metadata masked.
	 */
	@Override
	public String toString() {
		return "GossipNode[name=%s, state=%s, address=%s, discoveredAt=%s, connectedAt=%s, lastHeardAt=%s, lastError=%s, metadata=%s, application=%s, ready=%s]"
			.formatted(this.name, this.state, this.address, this.discoveredAt, this.connectedAt, this.lastHeardAt,
					this.lastError, MaskedMetadata.of(this.metadata), this.application, this.ready);
	}

	/**
	 * Builder for a {@link GossipNode}. Not thread-safe.
	 */
	public static final class Builder {

		private final NodeName name;

		private NodeState state = NodeState.CONNECTED;

		private InetAddress address = InetAddress.getLoopbackAddress();

		private Instant discoveredAt = Instant.now();

		private @Nullable Instant connectedAt = this.discoveredAt;

		private Instant lastHeardAt = this.discoveredAt;

		private @Nullable String lastError;

		private Map<String, String> metadata = Map.of();

		private @Nullable String application;

		private boolean ready = true;

		private Builder(NodeName name) {
			this.name = name;
		}

		/**
		 * Set the membership state.
		 * @param state the state
		 * @return this builder
		 */
		public Builder state(NodeState state) {
			this.state = state;
			return this;
		}

		/**
		 * Set the source address of the node's last announcement.
		 * @param address the address
		 * @return this builder
		 */
		public Builder address(InetAddress address) {
			this.address = address;
			return this;
		}

		/**
		 * Set when the node was discovered.
		 * @param discoveredAt the time
		 * @return this builder
		 */
		public Builder discoveredAt(Instant discoveredAt) {
			this.discoveredAt = discoveredAt;
			return this;
		}

		/**
		 * Set when the node last came up.
		 * @param connectedAt the time, or {@code null}; ignored for a node that is not up
		 * @return this builder
		 */
		public Builder connectedAt(@Nullable Instant connectedAt) {
			this.connectedAt = connectedAt;
			return this;
		}

		/**
		 * Set when the node's last announcement was received.
		 * @param lastHeardAt the time
		 * @return this builder
		 */
		public Builder lastHeardAt(Instant lastHeardAt) {
			this.lastHeardAt = lastHeardAt;
			return this;
		}

		/**
		 * Set the reason why the node is not up.
		 * @param lastError a description of the reason, or {@code null}
		 * @return this builder
		 */
		public Builder lastError(@Nullable String lastError) {
			this.lastError = lastError;
			return this;
		}

		/**
		 * Set the metadata published by the node.
		 * @param metadata the metadata
		 * @return this builder
		 */
		public Builder metadata(Map<String, String> metadata) {
			this.metadata = Map.copyOf(metadata);
			return this;
		}

		/**
		 * Set the node's application name.
		 * @param application the name, or {@code null}
		 * @return this builder
		 */
		public Builder application(@Nullable String application) {
			this.application = application;
			return this;
		}

		/**
		 * Set whether its application accepts traffic.
		 * @param ready {@code true} by default; ignored for a node that is not up
		 * @return this builder
		 */
		public Builder ready(boolean ready) {
			this.ready = ready;
			return this;
		}

		/**
		 * Build the node.
		 * @return the node
		 */
		public GossipNode build() {
			return new GossipNode(this.name, this.state, this.address, this.discoveredAt,
					(this.state != NodeState.DISCOVERED) ? this.connectedAt : null, this.lastHeardAt, this.lastError,
					this.metadata, this.application, this.ready);
		}

	}

}
