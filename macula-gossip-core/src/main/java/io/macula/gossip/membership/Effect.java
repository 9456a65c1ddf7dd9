package io.macula.gossip.membership;

import java.time.Duration;

import io.macula.gossip.NodeDownReason;

/**
 * An action that results from an input. The owner of the {@link Membership} executes
 * effects in order.
 */
public sealed interface Effect {

	/**
	 * Return the affected node.
	 * @return the node's state after the input
	 */
	Member member();

	/**
	 * Execute this effect.
	 * @param executor the executor that handles each kind of effect
	 */
	void execute(Executor executor);

	/**
	 * Notify the listeners that a new node was discovered.
	 *
	 * @param member the node
	 */
	record Discovered(Member member) implements Effect {

		@Override
		public void execute(Executor executor) {
			executor.discovered(this.member);
		}

	}

	/**
	 * Notify the listeners that a node is up.
	 *
	 * @param member the node
	 */
	record Up(Member member) implements Effect {

		@Override
		public void execute(Executor executor) {
			executor.up(this.member);
		}

	}

	/**
	 * Notify the listeners that a node is down.
	 *
	 * @param member the node
	 * @param reason why the node is down
	 */
	record Down(Member member, NodeDownReason reason) implements Effect {

		@Override
		public void execute(Executor executor) {
			executor.down(this.member, this.reason);
		}

	}

	/**
	 * Notify the listeners that a node's metadata has changed.
	 *
	 * @param member the node
	 */
	record MetadataChanged(Member member) implements Effect {

		@Override
		public void execute(Executor executor) {
			executor.metadataChanged(this.member);
		}

	}

	/**
	 * Report to the operator that a node announces itself less often than this one.
	 *
	 * @param member the node
	 * @param interval the node's announcement interval
	 */
	record Slower(Member member, Duration interval) implements Effect {

		@Override
		public void execute(Executor executor) {
			executor.slower(this.member, this.interval);
		}

	}

	/**
	 * Dial a node. The outcome comes back as an input: link up or connect failed.
	 *
	 * @param member the node
	 * @param linkPort the announced TCP port, or 0 to look it up
	 */
	record Connect(Member member, int linkPort) implements Effect {

		@Override
		public void execute(Executor executor) {
			executor.connect(this.member, this.linkPort);
		}

	}

	/**
	 * Send one liveness probe to a node that is up.
	 *
	 * @param member the node
	 * @param byDatagram whether to probe by UDP instead of over the link
	 */
	record Probe(Member member, boolean byDatagram) implements Effect {

		@Override
		public void execute(Executor executor) {
			executor.probe(this.member, this.byDatagram);
		}

	}

	/**
	 * Close the link to a node.
	 *
	 * @param member the node
	 * @param cause the human-readable reason
	 */
	record Close(Member member, String cause) implements Effect {

		@Override
		public void execute(Executor executor) {
			executor.close(this.member, this.cause);
		}

	}

	/**
	 * Executes effects. There is one method per kind, so a new effect does not compile
	 * until every executor handles it.
	 */
	interface Executor {

		/**
		 * Execute {@link Discovered}.
		 * @param member the node
		 */
		void discovered(Member member);

		/**
		 * Execute {@link Up}.
		 * @param member the node
		 */
		void up(Member member);

		/**
		 * Execute {@link Down}.
		 * @param member the node
		 * @param reason why the node is down
		 */
		void down(Member member, NodeDownReason reason);

		/**
		 * Execute {@link MetadataChanged}.
		 * @param member the node
		 */
		void metadataChanged(Member member);

		/**
		 * Execute {@link Slower}.
		 * @param member the node
		 * @param interval the node's announcement interval
		 */
		void slower(Member member, Duration interval);

		/**
		 * Execute {@link Connect}.
		 * @param member the node
		 * @param linkPort the announced TCP port, or 0 to look it up
		 */
		void connect(Member member, int linkPort);

		/**
		 * Execute {@link Probe}.
		 * @param member the node
		 * @param byDatagram whether to probe by UDP instead of over the link
		 */
		void probe(Member member, boolean byDatagram);

		/**
		 * Execute {@link Close}.
		 * @param member the node
		 * @param cause the human-readable reason
		 */
		void close(Member member, String cause);

	}

}
