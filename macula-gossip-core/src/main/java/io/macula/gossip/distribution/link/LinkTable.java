package io.macula.gossip.distribution.link;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.handshake.HandshakeStatus;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * Tracks links, outgoing attempts and incoming handshakes, so that two nodes have at most
 * one link, whichever of them connects. Thread-safe; no blocking call or close runs under
 * the lock.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Distribution Handshake",
 * on simultaneous connects. Unspecified cases follow {@code net_kernel}.
 */
public final class LinkTable {

	/**
	 * The limit on each wait of an outgoing attempt for an incoming handshake. Without
	 * it, anyone who claims the peer's name could block the attempt.
	 */
	private static final long INCOMING_HANDSHAKE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * The total time that peers have to read their last responses on shutdown.
	 */
	private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/**
	 * How many times longer a peer has while it still sends. Closing would reset its
	 * connection, and a new JVM decrypts slowly.
	 */
	private static final int BUSY_PEER_FACTOR = 6;

	private static final long CLOSE_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/**
	 * The maximum time that one polling step counts towards the close timeout, so that a
	 * pause of this process does not use up the peers' time.
	 */
	private static final long MAX_CLOSE_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final String REPLACED = "replaced by a new connection from the same node";

	private final LinkSlots slots = new LinkSlots();

	private final NodeName self;

	private final int maxLinks;

	private final int maxPerHost;

	private final ListenerThread listener;

	private final LongSupplier clock;

	private volatile boolean closed;

	/**
	 * Create a table.
	 * @param self this node's name
	 * @param maxLinks the maximum number of links
	 * @param maxPerHost the maximum number of links per address that use a publicly known
	 * cookie
	 * @param listener receives link events
	 * @param clock supplies the time, in monotonic nanoseconds
	 */
	public LinkTable(NodeName self, int maxLinks, int maxPerHost, ListenerThread listener, LongSupplier clock) {
		this.self = self;
		this.maxLinks = maxLinks;
		this.maxPerHost = maxPerHost;
		this.listener = listener;
		this.clock = clock;
	}

	/**
	 * Register an outgoing attempt, unless the peer already has a link or an active
	 * attempt.
	 */
	public boolean offer(Dial dial) {
		return this.slots.with(dial.peer(), (slot) -> {
			if (this.closed || slot.link != null || (slot.dial != null && !slot.dial.isOver())) {
				// A link that is about to be removed must also report an outcome
				slot.outcomePending |= slot.link != null && (!slot.reported || !slot.link.isOpen());
				return false;
			}
			slot.endDial();
			slot.dial = dial;
			return true;
		});
	}

	/**
	 * Return whether an attempt may send this node's name. First waits for any incoming
	 * handshake from the peer.
	 * @param dial the attempt
	 * @return whether the attempt continues
	 */
	public boolean begin(Dial dial) throws InterruptedException {
		return this.slots.with(dial.peer(), (slot) -> slot.isBlocked(dial), INCOMING_HANDSHAKE_WAIT_NANOS,
				(slot) -> slot.begin(dial, this.clock.getAsLong()));
	}

	/**
	 * Check that an attempt may send the challenge reply, which lets the peer make the
	 * connection the link. First waits while an incoming connection could become the
	 * link.
	 * @param dial the attempt
	 * @param peer the peer's handshake details
	 * @throws HandshakeException if the attempt was ended
	 */
	public void beginAuthentication(Dial dial, HandshakeNode peer) throws HandshakeException, InterruptedException {
		boolean proceeds = this.slots.with(dial.peer(), (slot) -> slot.mustDelayAuthentication(dial, peer, this.self),
				INCOMING_HANDSHAKE_WAIT_NANOS,
				(slot) -> slot.dial == dial && dial.beginAuthentication(this.clock.getAsLong()));
		if (!proceeds) {
			throw alreadyConnected();
		}
	}

	private static HandshakeException alreadyConnected() {
		return new HandshakeException(Reason.ALREADY_CONNECTED,
				"the two nodes are already linked, or are being linked");
	}

	/**
	 * Record that an attempt has closed its connection and will reconnect.
	 * @param dial the attempt
	 */
	public void restart(Dial dial) {
		this.slots.with(dial.peer(), (slot) -> dial.restart());
	}

	/**
	 * Close an attempt's connection in favour of an incoming connection from the peer.
	 * @param dial the attempt
	 */
	public void yield(Dial dial) {
		this.slots.with(dial.peer(), (slot) -> dial.yieldToPeer());
	}

	/**
	 * Fail an attempt, unless it has established a link or yielded.
	 * @param dial the attempt
	 * @param reason the failure reason to report
	 */
	public void fail(Dial dial, String reason) {
		fail(dial, ConnectFailure.of(reason));
	}

	public void fail(Dial dial, ConnectFailure reason) {
		this.slots.with(dial.peer(), (slot) -> !dial.hasYielded() && drop(slot, dial, reason));
		this.slots.changed();
	}

	/**
	 * Fail an attempt that has timed out, unless it has established a link.
	 * @param dial the attempt
	 * @param reason the failure reason to report
	 */
	public void expire(Dial dial, ConnectFailure reason) {
		this.slots.with(dial.peer(), (slot) -> drop(slot, dial, reason));
		this.slots.changed();
	}

	private boolean drop(LinkSlot slot, Dial dial, ConnectFailure reason) {
		boolean dropped = slot.dial == dial;
		if (dropped) {
			slot.endDial();
			this.listener.submit((listener) -> listener.connectFailed(dial.peer(), reason));
		}
		return dropped;
	}

	/**
	 * Register an incoming connection that is not yet authenticated, and choose its
	 * handshake status.
	 * @param handshake the incoming connection
	 * @return {@code OK}, {@code OK_SIMULTANEOUS}, {@code NOK} or {@code ALIVE}
	 */
	public HandshakeStatus registerIncoming(IncomingHandshake handshake) {
		return this.slots.with(handshake.peer(),
				(slot) -> slot.registerIncoming(handshake, this.self, this.clock.getAsLong()));
	}

	/**
	 * Return whether an incoming handshake from a node is in progress.
	 */
	public boolean isAccepting(NodeName peer) {
		return this.slots.with(peer, (slot) -> !slot.accepting.isEmpty());
	}

	/**
	 * Record that an incoming handshake has ended.
	 * @param handshake the connection
	 */
	public void unregisterIncoming(IncomingHandshake handshake) {
		this.slots.with(handshake.peer(), (slot) -> slot.accepting.remove(handshake));
		this.slots.changed();
	}

	/**
	 * Make a dialled link the current link to its node. Call this before reporting the
	 * link.
	 * @param link the link
	 * @param dial the attempt that established it
	 * @throws HandshakeException if another link exists, a link limit is reached or the
	 * attempt was ended
	 */
	public void claim(Link link, Dial dial) throws HandshakeException {
		claim(link, (slot) -> slot.link == null && slot.dial == dial && dial.succeed());
	}

	/**
	 * Make an accepted link the current link to its node. Call this before acknowledging
	 * it to the peer or reporting it.
	 * @param link the link
	 * @param handshake the incoming connection that established it
	 * @throws HandshakeException if a link exists other than the one that it may replace
	 */
	public void claim(Link link, IncomingHandshake handshake) throws HandshakeException {
		claim(link, (slot) -> slot.isFreeFor(handshake, link.peer(), this.self, this.clock.getAsLong()));
	}

	private void claim(Link link, Predicate<LinkSlot> free) throws HandshakeException {
		Optional<Link> old = this.slots.with(link.name(), (slot) -> {
			String rejectionReason = this.closed ? "this node is stopping" : rejectionReason(link.name());
			if (rejectionReason == null && link.cookie().isWellKnown()) {
				rejectionReason = rejectionReason(link.name(), link.remote());
			}
			if (rejectionReason != null) {
				throw new HandshakeException(this.closed ? Reason.CLOSED : Reason.NOT_ALLOWED, rejectionReason);
			}
			if (!free.test(slot)) {
				throw alreadyConnected();
			}
			Optional<Link> replaced = Optional.ofNullable(slot.link);
			slot.removeLink(REPLACED, this.listener);
			slot.link = link;
			slot.outcomePending = slot.dial != null;
			slot.endDial();
			return replaced;
		});
		this.slots.changed();
		old.ifPresent((replaced) -> replaced.close(REPLACED));
	}

	/**
	 * Report a link to the listener, once both nodes consider it established.
	 */
	public void reportUp(Link link) {
		this.slots.with(link.name(), (slot) -> {
			boolean reports = slot.link == link && !slot.reported;
			if (reports) {
				slot.reported = true;
				slot.outcomePending = false;
				this.listener.submitLinkUp(link);
			}
			return reports;
		});
	}

	/**
	 * Pass a peer's metadata to the listener. Updates are coalesced, so a link has at
	 * most one in the listener's queue.
	 * @param link the link that received the metadata
	 * @param metadata the metadata
	 */
	public void reportMetadata(Link link, Term metadata) {
		this.slots.with(link.name(), (slot) -> {
			boolean reports = slot.link == link && slot.reported;
			if (reports) {
				slot.reportMetadata(link.name(), metadata, this.listener);
			}
			return reports;
		});
	}

	/**
	 * Notify the listener that a node has answered a probe, unless the link has since
	 * been replaced.
	 * @param link the link that was probed
	 */
	public void reportProbeAnswered(Link link) {
		this.slots.with(link.name(), (slot) -> {
			boolean reports = slot.link == link && slot.reported;
			if (reports) {
				this.listener.submit((listener) -> listener.probeAnswered(link.name()));
			}
			return reports;
		});
	}

	/**
	 * Remove a link.
	 * @param link the link
	 * @param reason the reason to report
	 */
	public void remove(Link link, String reason) {
		this.slots.with(link.name(), (slot) -> {
			boolean removes = slot.link == link;
			if (removes) {
				slot.removeLink(reason, this.listener);
			}
			return removes;
		});
	}

	/**
	 * Return the link to a node, or {@code null}.
	 */
	public @Nullable Link link(NodeName node) {
		return this.slots.with(node, (slot) -> Optional.ofNullable(slot.link)).orElse(null);
	}

	/**
	 * Return why a link to a node must be refused, or {@code null} if it is allowed.
	 */
	public @Nullable String rejectionReason(NodeName node) {
		if (this.slots.hasLinks(this.maxLinks, (link) -> true) && link(node) == null) {
			return "this node has reached its limit of %d links (macula.gossip.max-nodes)".formatted(this.maxLinks);
		}
		return (node.equals(this.self))
				? "the remote node has the same name as this node, %s; set a unique macula.gossip.node-name on each"
					.formatted(node)
				: null;
	}

	/**
	 * Return the links that have been reported to the listener.
	 */
	public List<Link> links() {
		return this.slots.withAll((slots) -> slots.stream()
			.filter((slot) -> slot.reported)
			.flatMap((slot) -> Stream.ofNullable(slot.link))
			.toList());
	}

	/**
	 * Accept no more links, and close each once the other node has received its last
	 * responses. An interrupt does not cut that short, and is restored afterwards.
	 * @param reason the reason to report
	 */
	public void close(String reason) {
		List<Link> links = this.slots.withAll((slots) -> {
			this.closed = true;
			List<Link> open = new ArrayList<>();
			for (LinkSlot slot : slots) {
				slot.endDial();
				if (slot.link != null) {
					open.add(slot.link);
				}
			}
			return open;
		});
		this.slots.changed();
		finish(links, reason);
		// This node may be stopping because its address has changed
		release(links.stream().filter(Link::hasLostLocalAddress).toList(), reason);
		boolean interrupted = false;
		long left = CLOSE_TIMEOUT_NANOS;
		long before = System.nanoTime();
		while (left > 0 && !links.stream().allMatch(Link::isReleased)) {
			interrupted |= Thread.interrupted();
			LockSupport.parkNanos(CLOSE_STEP_NANOS);
			finish(links, reason);
			long now = System.nanoTime();
			left -= Math.min(now - before, MAX_CLOSE_STEP_NANOS) / (isAnySending(links) ? BUSY_PEER_FACTOR : 1);
			before = now;
		}
		release(links, reason);
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
	}

	private static boolean isAnySending(List<Link> links) {
		return links.stream()
			.anyMatch((link) -> !link.isReleased() && link.silence().toNanos() < CLOSE_TIMEOUT_NANOS / 2);
	}

	private static void finish(List<Link> links, String reason) {
		for (Link link : links) {
			if (link.isFlushed()) {
				link.finish(reason);
			}
		}
	}

	private static void release(List<Link> links, String reason) {
		links.forEach((link) -> link.close(reason));
		links.forEach(Link::release);
	}

	/**
	 * Return why a link that uses a publicly known cookie must be refused under the
	 * per-host limit, or {@code null} if it is allowed.
	 */
	public @Nullable String rejectionReason(NodeName node, InetAddress host) {
		boolean full = this.slots.hasLinks(this.maxPerHost,
				(link) -> link.cookie().isWellKnown() && link.remote().equals(host));
		return (full && link(node) == null)
				? "this node has %d links to %s, the limit per host with a publicly known cookie"
					.formatted(this.maxPerHost, host.getHostAddress())
				: null;
	}

}
