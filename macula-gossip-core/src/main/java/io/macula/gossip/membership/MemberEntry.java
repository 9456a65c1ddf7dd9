package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;

import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of one member. Only the owner of the {@link Membership} changes it;
 * any thread may take a {@link #snapshot()}.
 */
final class MemberEntry {

	private static final AtomicLongFieldUpdater<MemberEntry> LAST_HEARD_AT = AtomicLongFieldUpdater
		.newUpdater(MemberEntry.class, "lastHeardAt");

	final NodeName name;

	final InetAddress discoveredFrom;

	final Source source;

	/**
	 * Changes with every announcement, so it is a plain field with no object to
	 * dereference.
	 */
	private volatile long lastHeardAt;

	/**
	 * When an announcement last arrived late, or when the entry was created.
	 */
	volatile long lateAt;

	/**
	 * The state visible to other threads, except for the time of the last announcement,
	 * which changes too often to copy the record each time.
	 */
	private volatile Member current;

	/**
	 * The eviction queue that holds this entry, if any.
	 */
	@Nullable Map<NodeName, MemberEntry> order;

	/**
	 * The time of the last sign of life of any kind.
	 */
	long lastAliveAt;

	/**
	 * The node's previous address; {@code previousAddressUntil} is when it was last seen
	 * before it moved.
	 */
	private @Nullable InetAddress previousAddress;

	private long previousAddressUntil;

	/**
	 * When an announcement last arrived from the current address.
	 */
	private long addressConfirmedAt;

	/**
	 * The expected gap between announcements if it exceeds the local interval, otherwise
	 * 0.
	 */
	long usualGap;

	private @Nullable ArrivalIntervals gaps;

	private volatile @Nullable Duration announcesEvery;

	/**
	 * Whether the node announces itself from its current address, or is expected to. Only
	 * then does silence make it suspected.
	 */
	boolean announces;

	/**
	 * Whether its link came from this machine, and so possibly through a local proxy.
	 */
	boolean localLink;

	/**
	 * The last announced TCP port, or 0.
	 */
	volatile int linkPort;

	boolean connecting;

	/**
	 * Whether it belongs to another environment. It is then not dialled, but may dial
	 * this node after a restart.
	 */
	volatile boolean excluded;

	/**
	 * When the current connection attempt times out.
	 */
	long connectingUntil;

	/**
	 * Whether the up event is deferred until the first message arrives over the link.
	 * Until then, snapshots do not show the node as up either.
	 */
	volatile boolean upEventPending;

	/**
	 * When to probe the node next if its metadata has not arrived by then.
	 */
	long metadataDeadline;

	/**
	 * Whether that time has passed, so that a probe response releases the up event.
	 */
	boolean metadataOverdue;

	/**
	 * Whether its link was lost and has not been re-established.
	 */
	boolean lost;

	/**
	 * Whether it sends a leave message before it closes its link, as JVM nodes do.
	 */
	boolean sendsLeave;

	/**
	 * Whether it has ever been dialled at once after a closed link.
	 */
	boolean redialled;

	/**
	 * During such a redial, when to reconnect if it fails.
	 */
	@Nullable Long afterRedialAt;

	/**
	 * When the link was lost.
	 */
	private long lostAt;

	/**
	 * The source port of its announcements when the link was lost.
	 */
	private int lostPort;

	/**
	 * Whether an announcement since the loss has shown that the node is back.
	 */
	private boolean backSinceLost;

	/**
	 * Whether to reconnect as soon as allowed, without waiting for another announcement.
	 */
	boolean reconnectRequested;

	/**
	 * The target address of the last connection attempt.
	 */
	@Nullable InetAddress triedAddress;

	/**
	 * The address for which the name was refused. It is not checked again before {@code
	 * refusedUntil}.
	 */
	@Nullable InetAddress refusedAddress;

	long refusedUntil;

	int failedConnects;

	/**
	 * The earliest time at which an announcement may trigger a connection attempt.
	 */
	long connectFrom;

	/**
	 * When to reconnect without an announcement.
	 */
	long reconnectAt;

	/**
	 * The entry is kept until this time even without announcements.
	 */
	long keepUntil;

	/**
	 * When a suspected node is declared down unless it shows a sign of life.
	 */
	long downAt;

	/** When it was last probed. */
	long probedAt;

	MemberEntry(NodeName name, InetAddress address, Source source, long now) {
		this.name = name;
		this.discoveredFrom = address;
		this.source = source;
		recordAnnouncement(now);
		this.lateAt = now;
		this.addressConfirmedAt = now;
		this.current = new Member(name, NodeState.DISCOVERED, address, 0, now, null, now, null, PublishedMetadata.NONE);
		this.lastAliveAt = now;
		this.probedAt = now;
		this.connectFrom = now;
		this.keepUntil = now;
	}

	NodeState state() {
		return this.current.state();
	}

	boolean isUp() {
		return this.current.state() != NodeState.DISCOVERED;
	}

	/**
	 * Return when the last announcement arrived, or when the entry was created if none
	 * has.
	 */
	long lastHeardAt() {
		return this.lastHeardAt;
	}

	ArrivalIntervals gaps() {
		ArrivalIntervals known = this.gaps;
		if (known == null) {
			known = new ArrivalIntervals();
			this.gaps = known;
		}
		return known;
	}

	/**
	 * Return the node's interval if it is known to exceed the local one. Any thread may
	 * call this.
	 */
	@Nullable Duration announcesEvery() {
		return this.announcesEvery;
	}

	void announcesEvery(@Nullable Duration interval) {
		if (interval != this.announcesEvery) {
			this.announcesEvery = interval;
		}
	}

	PublishedMetadata published() {
		return this.current.published();
	}

	void recordAnnouncement(long now) {
		LAST_HEARD_AT.lazySet(this, now);
	}

	/**
	 * Return whether the node's announcements come from an address. A node that sends on
	 * several interfaces has several addresses.
	 * @param since the previous address counts only if it was in use at or after this
	 * time
	 */
	boolean announcesFrom(InetAddress address, long since) {
		return isAt(address) || (address.equals(this.previousAddress) && this.previousAddressUntil - since >= 0);
	}

	boolean isAt(InetAddress address) {
		return this.current.address().equals(address);
	}

	void movedTo(InetAddress address) {
		if (!isAt(address)) {
			movedTo(address, 0);
		}
	}

	/**
	 * Record the source address of an announcement. It becomes the node's address unless
	 * an announcement arrived from the current address recently.
	 * @param addressPinNanos how long the current address stays pinned after an
	 * announcement from it, in nanoseconds
	 */
	void recordSource(InetAddress address, long now, long addressPinNanos) {
		if (isAt(address) || now - this.addressConfirmedAt >= addressPinNanos) {
			movedTo(address);
			this.addressConfirmedAt = now;
		}
	}

	/**
	 * Record the source address and port of an announcement.
	 */
	void recordSource(InetSocketAddress source) {
		if (!isAt(source.getAddress()) || this.current.port() != source.getPort()) {
			movedTo(source.getAddress(), source.getPort());
		}
	}

	private void movedTo(InetAddress address, int port) {
		if (!isAt(address)) {
			this.previousAddress = this.current.address();
			this.previousAddressUntil = lastHeardAt();
		}
		this.current = new Member(this.name, this.current.state(), address, port, this.current.discoveredAt(),
				this.current.connectedAt(), lastHeardAt(), this.current.downCause(), this.current.published());
	}

	/**
	 * Return whether to dial the node at {@link #reconnectAt}, with or without an
	 * announcement.
	 */
	boolean shouldReconnect(long now) {
		return !isUp() && !this.connecting && !this.excluded && (this.reconnectRequested || now - this.keepUntil < 0);
	}

	/**
	 * Return whether the entry has expired and may be removed.
	 * @param forgetAfter how long an entry is kept after the last announcement
	 */
	boolean isExpired(long now, long forgetAfter) {
		return !isUp() && !this.connecting && now - lastHeardAt() >= forgetAfter && now - this.keepUntil >= 0;
	}

	/**
	 * Record that the link was lost.
	 */
	void lost(long now) {
		this.lost = true;
		this.lostAt = now;
		this.lostPort = this.current.port();
		this.backSinceLost = false;
	}

	/**
	 * Return whether an announcement is the first to show that a node whose link was lost
	 * is back at the same address. The last datagram of its previous process may still be
	 * in flight, so the announcement must come from another port or arrive late enough.
	 * @param maxInFlight how long a datagram may be in flight
	 */
	boolean isBack(InetSocketAddress from, long now, long maxInFlight) {
		boolean back = this.lost && !this.backSinceLost && isAt(from.getAddress())
				&& (from.getPort() != this.lostPort || now - this.lostAt >= maxInFlight);
		this.backSinceLost |= back;
		return back;
	}

	/**
	 * Return whether the node was probed since its last sign of life.
	 */
	boolean isProbed() {
		return this.probedAt - this.lastAliveAt > 0;
	}

	/**
	 * Mark the node as up, clearing any suspicion.
	 */
	void up(long now) {
		if (!isUp()) {
			updateState(NodeState.CONNECTED, now, null, this.current.published());
		}
		else if (this.current.state() != NodeState.CONNECTED) {
			updateState(NodeState.CONNECTED, this.current.connectedAt(), null, this.current.published());
		}
	}

	/**
	 * Mark the node as suspected: still up, but silent for too long.
	 */
	void suspected() {
		if (this.current.state() != NodeState.SUSPECTED) {
			updateState(NodeState.SUSPECTED, this.current.connectedAt(), null, this.current.published());
		}
	}

	/**
	 * Mark the node as not up, with a human-readable cause.
	 */
	void down(String cause) {
		updateState(NodeState.DISCOVERED, null, cause, this.current.published());
	}

	void setPublished(PublishedMetadata published) {
		updateState(this.current.state(), this.current.connectedAt(), this.current.downCause(), published);
	}

	/**
	 * Return the node's current state. Any thread may call this.
	 */
	Member snapshot() {
		Member member;
		boolean pending;
		// Retry until the two fields are read consistently
		do {
			member = this.current;
			pending = this.upEventPending;
		}
		while (member != this.current);
		return ((pending) ? member.notUpYet() : member).withLastHeardAt(this.lastHeardAt);
	}

	private void updateState(NodeState state, @Nullable Long connectedAt, @Nullable String downCause,
			PublishedMetadata published) {
		this.current = new Member(this.name, state, this.current.address(), this.current.port(),
				this.current.discoveredAt(), connectedAt, lastHeardAt(), downCause, published);
	}

}
