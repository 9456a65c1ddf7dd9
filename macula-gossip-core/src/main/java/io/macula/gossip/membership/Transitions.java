package io.macula.gossip.membership;

import java.time.Duration;
import java.util.function.Consumer;

import io.macula.gossip.NodeDownReason;

/**
 * Applies state changes to entries and emits their effects. It ensures that a node's up
 * and down events alternate, whatever causes them.
 */
final class Transitions {

	private final Consumer<Effect> effects;

	private long arrivedAt;

	Transitions(Consumer<Effect> effects) {
		this.effects = effects;
	}

	void discovered(MemberEntry entry) {
		this.effects.accept(new Effect.Discovered(entry.snapshot()));
	}

	void up(MemberEntry entry, long now) {
		boolean wasUp = entry.isUp();
		entry.up(now);
		if (!wasUp) {
			this.arrivedAt = now;
			if (!entry.upEventPending) {
				this.effects.accept(new Effect.Up(entry.snapshot()));
			}
		}
	}

	/**
	 * Emit the deferred up event, if any, because a message has arrived over the link.
	 */
	void emitPendingUp(MemberEntry entry, long now) {
		if (entry.upEventPending) {
			this.arrivedAt = now;
			entry.upEventPending = false;
			this.effects.accept(new Effect.Up(entry.snapshot()));
		}
	}

	/**
	 * Return when any node last came up or had its deferred up event emitted.
	 */
	long arrivedAt() {
		return this.arrivedAt;
	}

	/**
	 * Mark a node as down, emitting a down event only if its up event was emitted. After
	 * simultaneous connects, or when the last handshake message arrives too late, one
	 * side can hold a link that the other has abandoned.
	 */
	void down(MemberEntry entry, NodeDownReason reason, String cause) {
		if (entry.isUp()) {
			entry.down(cause);
			if (!entry.upEventPending) {
				this.effects.accept(new Effect.Down(entry.snapshot(), reason));
			}
			entry.upEventPending = false;
		}
	}

	/**
	 * Store a node's metadata. It is reported with the deferred up event if there is one,
	 * otherwise as a separate event if it has changed.
	 */
	void metadataReceived(MemberEntry entry, PublishedMetadata published, long now) {
		boolean changed = !entry.published().equals(published);
		entry.setPublished(published);
		if (entry.upEventPending) {
			emitPendingUp(entry, now);
		}
		else if (changed) {
			this.effects.accept(new Effect.MetadataChanged(entry.snapshot()));
		}
	}

	void slower(MemberEntry entry, Duration interval) {
		this.effects.accept(new Effect.Slower(entry.snapshot(), interval));
	}

	/**
	 * After a failure, every second attempt ignores the announced port, because it may be
	 * forged.
	 */
	void connect(MemberEntry entry) {
		int linkPort = (entry.failedConnects % 2 == 0) ? entry.linkPort : 0;
		this.effects.accept(new Effect.Connect(entry.snapshot(), linkPort));
	}

	void probe(MemberEntry entry, boolean byDatagram) {
		this.effects.accept(new Effect.Probe(entry.snapshot(), byDatagram));
	}

	void close(MemberEntry entry, String cause) {
		this.effects.accept(new Effect.Close(entry.snapshot(), cause));
	}

}
