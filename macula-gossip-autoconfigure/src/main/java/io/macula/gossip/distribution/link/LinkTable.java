package io.macula.gossip.distribution.link;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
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
	private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * The total time that peers have to read their last responses on shutdown.
	 */
	private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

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
				slot.answerOwed |= slot.link != null && (!slot.announced || !slot.link.isOpen());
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
		return this.slots.with(dial.peer(), (slot) -> slot.isHeldUp(dial), PATIENCE_NANOS,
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
	public void prove(Dial dial, HandshakeNode peer) throws HandshakeException, InterruptedException {
		boolean proves = this.slots.with(dial.peer(), (slot) -> slot.mayNotProve(dial, peer, this.self), PATIENCE_NANOS,
				(slot) -> slot.dial == dial && dial.prove(this.clock.getAsLong()));
		if (!proves) {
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
	public void pause(Dial dial) {
		this.slots.with(dial.peer(), (slot) -> dial.pause());
	}

	/**
	 * Close an attempt's connection in favour of an incoming connection from the peer.
	 * @param dial the attempt
	 */
	public void yield(Dial dial) {
		this.slots.with(dial.peer(), (slot) -> dial.giveWay());
	}

	/**
	 * Fail an attempt, unless it has established a link or yielded.
	 * @param dial the attempt
	 * @param reason the failure reason to report
	 */
	public void fail(Dial dial, String reason) {
		this.slots.with(dial.peer(), (slot) -> !dial.hasYielded() && drop(slot, dial, reason));
		this.slots.changed();
	}

	/**
	 * Fail an attempt that has timed out, unless it has established a link.
	 * @param dial the attempt
	 * @param reason the failure reason to report
	 */
	public void expire(Dial dial, String reason) {
		this.slots.with(dial.peer(), (slot) -> drop(slot, dial, reason));
		this.slots.changed();
	}

	private boolean drop(LinkSlot slot, Dial dial, String reason) {
		boolean dropped = slot.dial == dial;
		if (dropped) {
			slot.endDial();
			this.listener.tell((listener) -> listener.connectFailed(dial.peer(), reason));
		}
		return dropped;
	}

	/**
	 * Register an incoming connection that is not yet authenticated, and choose its
	 * handshake status.
	 * @param acceptance the incoming connection
	 * @return {@code OK}, {@code OK_SIMULTANEOUS}, {@code NOK} or {@code ALIVE}
	 */
	public HandshakeStatus arrive(IncomingHandshake acceptance) {
		return this.slots.with(acceptance.peer(), (slot) -> slot.arrive(acceptance, this.self, this.clock.getAsLong()));
	}

	/**
	 * Return whether an incoming handshake from a node is in progress.
	 */
	public boolean isAccepting(NodeName peer) {
		return this.slots.with(peer, (slot) -> !slot.accepting.isEmpty());
	}

	/**
	 * Record that an incoming handshake has ended.
	 * @param acceptance the connection
	 */
	public void leave(IncomingHandshake acceptance) {
		this.slots.with(acceptance.peer(), (slot) -> slot.accepting.remove(acceptance));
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
	 * @param acceptance the incoming connection that established it
	 * @throws HandshakeException if a link exists other than the one that it may replace
	 */
	public void claim(Link link, IncomingHandshake acceptance) throws HandshakeException {
		claim(link, (slot) -> slot.isFreeFor(acceptance, link.peer(), this.self, this.clock.getAsLong()));
	}

	private void claim(Link link, Predicate<LinkSlot> free) throws HandshakeException {
		Optional<Link> old = this.slots.with(link.name(), (slot) -> {
			String objection = this.closed ? "this node is stopping" : objection(link.name());
			if (objection == null && link.cookie().isWellKnown()) {
				objection = objection(link.name(), link.remote());
			}
			if (objection != null) {
				throw new HandshakeException(this.closed ? Reason.CLOSED : Reason.NOT_ALLOWED, objection);
			}
			if (!free.test(slot)) {
				throw alreadyConnected();
			}
			Optional<Link> replaced = Optional.ofNullable(slot.link);
			slot.removeLink(REPLACED, this.listener);
			slot.link = link;
			slot.answerOwed = slot.dial != null;
			slot.endDial();
			return replaced;
		});
		this.slots.changed();
		old.ifPresent((replaced) -> replaced.close(REPLACED));
	}

	/**
	 * Report a link to the listener, once both nodes consider it established.
	 */
	public void announce(Link link) {
		this.slots.with(link.name(), (slot) -> {
			boolean tells = slot.link == link && !slot.announced;
			if (tells) {
				slot.announced = true;
				slot.answerOwed = false;
				this.listener.tellUp(link);
			}
			return tells;
		});
	}

	/**
	 * Pass a peer's metadata to the listener. Updates are coalesced, so a link has at
	 * most one in the listener's queue.
	 * @param link the link that received the metadata
	 * @param introduction the metadata
	 */
	public void introduce(Link link, Term introduction) {
		this.slots.with(link.name(), (slot) -> {
			boolean tells = slot.link == link && slot.announced;
			if (tells) {
				slot.introduce(link.name(), introduction, this.listener);
			}
			return tells;
		});
	}

	/**
	 * Notify the listener that a node has answered a probe, unless the link has since
	 * been replaced.
	 * @param link the link that was probed
	 */
	public void answered(Link link) {
		this.slots.with(link.name(), (slot) -> {
			boolean tells = slot.link == link && slot.announced;
			if (tells) {
				this.listener.tell((listener) -> listener.probeAnswered(link.name()));
			}
			return tells;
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
	public @Nullable String objection(NodeName node) {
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
			.filter((slot) -> slot.announced)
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
			slots.forEach(LinkSlot::endDial);
			return slots.stream().flatMap((slot) -> Stream.ofNullable(slot.link)).toList();
		});
		this.slots.changed();
		finish(links, reason);
		// This node may be stopping because its address has changed
		release(links.stream().filter(Link::isCutOff).toList(), reason);
		boolean interrupted = false;
		long left = CLOSE_TIMEOUT_NANOS;
		long before = System.nanoTime();
		while (left > 0 && !links.stream().allMatch(Link::isReleased)) {
			interrupted |= Thread.interrupted();
			LockSupport.parkNanos(CLOSE_STEP_NANOS);
			finish(links, reason);
			long now = System.nanoTime();
			left -= Math.min(now - before, MAX_CLOSE_STEP_NANOS);
			before = now;
		}
		release(links, reason);
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
	}

	private static void finish(List<Link> links, String reason) {
		links.stream().filter(Link::isWritten).forEach((link) -> link.finish(reason));
	}

	private static void release(List<Link> links, String reason) {
		links.forEach((link) -> link.close(reason));
		links.forEach(Link::release);
	}

	/**
	 * Return why a link that uses a publicly known cookie must be refused under the
	 * per-host limit, or {@code null} if it is allowed.
	 */
	public @Nullable String objection(NodeName node, InetAddress host) {
		boolean full = this.slots.hasLinks(this.maxPerHost,
				(link) -> link.cookie().isWellKnown() && link.remote().equals(host));
		return (full && link(node) == null)
				? "this node has %d links to %s, the limit per host with a publicly known cookie"
					.formatted(this.maxPerHost, host.getHostAddress())
				: null;
	}

}
