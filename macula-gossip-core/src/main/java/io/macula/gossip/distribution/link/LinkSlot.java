package io.macula.gossip.distribution.link;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.handshake.HandshakeStatus;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * The connection state for one peer: its link, the outgoing attempt and the incoming
 * handshakes. Guarded by the {@link LinkSlots} lock.
 */
final class LinkSlot {

	/**
	 * The peer's incoming connections whose handshakes are in progress.
	 */
	final Set<IncomingHandshake> accepting = new HashSet<>();

	/**
	 * The outgoing connection attempt.
	 */
	@Nullable Dial dial;

	/**
	 * The current link.
	 */
	@Nullable Link link;

	/**
	 * The latest metadata received on the link, until it is delivered to the listener.
	 */
	private AtomicReference<@Nullable Term> pendingMetadata = new AtomicReference<>();

	/**
	 * Whether the link has been reported to the listener.
	 */
	boolean reported;

	/**
	 * Whether a connect request still awaits its outcome, because a link that has not
	 * been reported yet superseded it.
	 */
	boolean outcomePending;

	/**
	 * Choose the handshake status for an incoming connection. In a simultaneous connect,
	 * the connection from the node with the greater name wins. If that attempt is stuck,
	 * both continue until that node lets its peer make one of them the link. An outgoing
	 * attempt that the peer cannot know of yet waits for the outcome.
	 * @param handshake the incoming connection
	 * @param self this node's name
	 * @param now the current time, in monotonic nanoseconds
	 * @return the status to send
	 */
	HandshakeStatus registerIncoming(IncomingHandshake handshake, NodeName self, long now) {
		if (this.link != null) {
			handshake.replaces = this.link;
			this.accepting.add(handshake);
			return HandshakeStatus.ALIVE;
		}
		Dial knownDial = (this.dial != null && this.dial.isKnownToPeer()) ? this.dial : null;
		if (knownDial != null && !knownDial.isStuck(now) && self.compareTo(handshake.peer()) > 0) {
			return HandshakeStatus.NOK;
		}
		this.accepting.add(handshake);
		return (knownDial != null) ? HandshakeStatus.OK_SIMULTANEOUS : HandshakeStatus.OK;
	}

	/**
	 * Let an outgoing attempt send this node's name, regardless of any incoming
	 * handshakes from the peer.
	 * @return whether the attempt continues
	 */
	boolean begin(Dial attempt, long now) {
		boolean begun = this.dial == attempt && attempt.begin(now);
		if (begun) {
			this.accepting.forEach((handshake) -> handshake.overtakenBy = attempt);
		}
		return begun;
	}

	/**
	 * Return whether an outgoing attempt must wait for an incoming handshake. Handshakes
	 * that it has already timed out on do not count.
	 */
	boolean isBlocked(Dial attempt) {
		return this.dial == attempt
				&& this.accepting.stream().anyMatch((handshake) -> handshake.overtakenBy != attempt);
	}

	/**
	 * Return whether an outgoing attempt must wait for an incoming handshake before it
	 * sends the challenge reply. This applies only if this node has the greater name, and
	 * not to a BEAM peer, which has abandoned its own attempt once it responds.
	 */
	boolean mustDelayAuthentication(Dial attempt, HandshakeNode peer, NodeName self) {
		return peer.sendsMetadata() && self.compareTo(peer.name()) > 0 && isBlocked(attempt);
	}

	/**
	 * Return whether an incoming connection may become the link. It may not if this node
	 * has the greater name and its outgoing attempt can still become the link: the nodes
	 * would choose different connections and lose both. Nor may it if the peer abandons
	 * the connection on learning of the outgoing attempt, as a BEAM node does.
	 */
	boolean isFreeFor(IncomingHandshake handshake, HandshakeNode peer, NodeName self, long now) {
		if (this.dial != null && self.compareTo(peer.name()) > 0) {
			boolean overtaken = this.dial == handshake.overtakenBy && this.dial.isKnownToPeer();
			boolean decided = this.dial.isAuthenticating() && !this.dial.isStuck(now);
			if (decided || (overtaken && !peer.sendsMetadata())) {
				return false;
			}
		}
		return this.link == null || this.link == handshake.replaces;
	}

	/**
	 * Pass the peer's metadata to the listener, replacing any earlier metadata that has
	 * not been delivered yet.
	 */
	void reportMetadata(NodeName node, Term metadata, ListenerThread listenerThread) {
		AtomicReference<@Nullable Term> newest = this.pendingMetadata;
		if (newest.getAndSet(metadata) != null) {
			return;
		}
		boolean queued = false;
		try {
			listenerThread.submit((listener) -> {
				Term latest = newest.getAndSet(null);
				if (latest != null) {
					listener.metadataReceived(node, latest);
				}
			});
			queued = true;
		}
		finally {
			if (!queued) {
				newest.set(null);
			}
		}
	}

	/**
	 * Remove the link, if any, and notify the listener of the lost link or failed connect
	 * request.
	 */
	void removeLink(String reason, ListenerThread listenerThread) {
		Link removed = this.link;
		if (removed != null && this.reported) {
			listenerThread.submit((listener) -> listener.linkDown(removed.name(), reason));
		}
		if (removed != null && this.outcomePending) {
			listenerThread.submit((listener) -> listener.connectFailed(removed.name(), ConnectFailure.of(reason)));
		}
		this.outcomePending = false;
		this.link = null;
		this.pendingMetadata = new AtomicReference<>();
		this.reported = false;
	}

	void endDial() {
		if (this.dial != null) {
			this.dial.end();
			this.dial = null;
		}
	}

	boolean isEmpty() {
		return this.link == null && this.dial == null && this.accepting.isEmpty();
	}

}
