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
 * Who is linked, whom we connect to and who connects to us, so that two nodes have one
 * link at most, whichever of them connected. Safe for use by several threads; nothing is
 * called or closed under the lock that could wait.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Distribution Handshake",
 * on simultaneous connects; what it leaves open is done as in {@code net_kernel}.
 */
public final class LinkTable {

	/**
	 * How long an attempt of ours waits for one of the other node, each time that it
	 * does. Without a limit anyone who uses its name could hold us up.
	 */
	private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * How long all other nodes together have to read their last responses.
	 */
	private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final long CLOSE_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/**
	 * The most that one step counts for, so that a pause of this process is not held
	 * against other nodes.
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
	 * @param self name of this node
	 * @param maxLinks how many links there may be
	 * @param maxPerHost how many of them one address may have by the cookie that
	 * everybody knows
	 * @param listener hears of the links
	 * @param clock tells the time, in nanoseconds of a monotonic clock
	 */
	public LinkTable(NodeName self, int maxLinks, int maxPerHost, ListenerThread listener, LongSupplier clock) {
		this.self = self;
		this.maxLinks = maxLinks;
		this.maxPerHost = maxPerHost;
		this.listener = listener;
		this.clock = clock;
	}

	/**
	 * Note an attempt to connect, if it is wanted: there is no link yet and no other
	 * attempt.
	 */
	public boolean offer(Dial dial) {
		return this.slots.with(dial.peer(), (slot) -> {
			if (this.closed || slot.link != null || (slot.dial != null && !slot.dial.isOver())) {
				// One that is about to be taken out answers as well
				slot.answerOwed |= slot.link != null && (!slot.announced || !slot.link.isOpen());
				return false;
			}
			slot.endDial();
			slot.dial = dial;
			return true;
		});
	}

	/**
	 * Ask whether to tell the other node our name now. Waits while it does so itself.
	 * @param dial the attempt
	 * @return whether the attempt goes on
	 */
	public boolean begin(Dial dial) throws InterruptedException {
		return this.slots.with(dial.peer(), (slot) -> slot.isHeldUp(dial), PATIENCE_NANOS,
				(slot) -> slot.begin(dial, this.clock.getAsLong()));
	}

	/**
	 * Ask whether to let the other node make our connection the link now. Waits while a
	 * connection of its own may become it.
	 * @param dial the attempt
	 * @param peer what the other node says of itself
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
	 * Take note that an attempt has ended its connection and will make another.
	 * @param dial the attempt
	 */
	public void pause(Dial dial) {
		this.slots.with(dial.peer(), (slot) -> dial.pause());
	}

	/**
	 * End the connection of an attempt in the hope of the other node's own.
	 * @param dial the attempt
	 */
	public void yield(Dial dial) {
		this.slots.with(dial.peer(), (slot) -> dial.giveWay());
	}

	/**
	 * End an attempt, unless it has led to a link or has given way.
	 * @param dial the attempt
	 * @param reason why, in words
	 */
	public void fail(Dial dial, String reason) {
		this.slots.with(dial.peer(), (slot) -> !dial.hasYielded() && drop(slot, dial, reason));
		this.slots.changed();
	}

	/**
	 * End an attempt whose time is over, unless it has led to a link.
	 * @param dial the attempt
	 * @param reason what to say, in words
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
	 * Decide about a node that connects to us and has proven nothing yet.
	 * @param acceptance its connection
	 * @return {@code OK}, {@code OK_SIMULTANEOUS}, {@code NOK} or {@code ALIVE}
	 */
	public HandshakeStatus arrive(IncomingHandshake acceptance) {
		return this.slots.with(acceptance.peer(), (slot) -> slot.arrive(acceptance, this.self, this.clock.getAsLong()));
	}

	/**
	 * Say whether a node connects to us and has not ended its handshake.
	 */
	public boolean isAccepting(NodeName peer) {
		return this.slots.with(peer, (slot) -> !slot.accepting.isEmpty());
	}

	/**
	 * Take note that the handshake of a connection is over.
	 * @param acceptance the connection
	 */
	public void leave(IncomingHandshake acceptance) {
		this.slots.with(acceptance.peer(), (slot) -> slot.accepting.remove(acceptance));
		this.slots.changed();
	}

	/**
	 * Make a link the one to its node, before anyone is told so.
	 * @param link the link
	 * @param dial the attempt of ours that led to it
	 * @throws HandshakeException if there is another link or no room, or it was ended
	 */
	public void claim(Link link, Dial dial) throws HandshakeException {
		claim(link, (slot) -> slot.link == null && slot.dial == dial && dial.succeed());
	}

	/**
	 * Make a link the one to its node, before the other side is told so or anyone else.
	 * @param link the link
	 * @param acceptance the connection that led to it
	 * @throws HandshakeException if there is another link than the one it may replace
	 */
	public void claim(Link link, IncomingHandshake acceptance) throws HandshakeException {
		claim(link, (slot) -> slot.isFreeFor(acceptance, link.peer(), this.self, this.clock.getAsLong()));
	}

	private void claim(Link link, Predicate<LinkSlot> free) throws HandshakeException {
		Optional<Link> old = this.slots.with(link.name(), (slot) -> {
			String objection = this.closed ? "this node is stopping" : objection(link.name());
			if (objection == null && link.cookie().isKnownToAll()) {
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
	 * Tell the listener of a link, now that both sides know it.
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
	 * Tell the listener what a node has told of itself. It takes one place at most among
	 * what the listener has yet to hear, however often it does so.
	 * @param link the link that it came by
	 * @param introduction what it has told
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
	 * Tell the listener that a node has answered a probe, unless it has another link by
	 * now.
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
	 * Take a link out.
	 * @param link the link
	 * @param reason why, in words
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
	 * Say why there can be no link to another node, or {@code null} if there can be one.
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
	 * Return the links that the listener has been told of.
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
	 * @param reason why, in words
	 */
	public void close(String reason) {
		List<Link> links = this.slots.withAll((slots) -> {
			this.closed = true;
			slots.forEach(LinkSlot::endDial);
			return slots.stream().flatMap((slot) -> Stream.ofNullable(slot.link)).toList();
		});
		this.slots.changed();
		finish(links, reason);
		// It may be for another address that this node ends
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
	 * Say why there can be no link to another node at a host by the cookie that everybody
	 * knows, or {@code null} if there can be one.
	 */
	public @Nullable String objection(NodeName node, InetAddress host) {
		boolean full = this.slots.hasLinks(this.maxPerHost,
				(link) -> link.cookie().isKnownToAll() && link.remote().equals(host));
		return (full && link(node) == null)
				? "this node has %d links to %s, the limit per host with a publicly known cookie"
					.formatted(this.maxPerHost, host.getHostAddress())
				: null;
	}

}
