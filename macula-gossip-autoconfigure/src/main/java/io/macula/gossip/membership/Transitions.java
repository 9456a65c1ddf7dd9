package io.macula.gossip.membership;

import java.time.Duration;
import java.util.function.Consumer;

import io.macula.gossip.NodeDownReason;

/**
 * The changes of a node that listeners are told of, so that up and down alternate
 * whatever leads to them.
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
			if (!entry.upUntold) {
				this.effects.accept(new Effect.Up(entry.snapshot()));
			}
		}
	}

	/**
	 * Something came by its link: the news that it is up waits no longer.
	 */
	void tellUp(MemberEntry entry, long now) {
		if (entry.upUntold) {
			this.arrivedAt = now;
			entry.upUntold = false;
			this.effects.accept(new Effect.Up(entry.snapshot()));
		}
	}

	/**
	 * Return when a node last linked, or told of itself for the first time.
	 */
	long arrivedAt() {
		return this.arrivedAt;
	}

	/**
	 * Of whom nobody was told that he is up, nobody is told that he is down. Where two
	 * connections cross, or the last message of a handshake comes too late, one side can
	 * have a link that the other has given up.
	 */
	void down(MemberEntry entry, NodeDownReason reason, String cause) {
		if (entry.isUp()) {
			entry.down(cause);
			if (!entry.upUntold) {
				this.effects.accept(new Effect.Down(entry.snapshot(), reason));
			}
			entry.upUntold = false;
		}
	}

	/**
	 * It told of itself: with the news that it is up if that waits for it, else as news
	 * of its own.
	 */
	void introduced(MemberEntry entry, PublishedMetadata introduction, long now) {
		boolean changed = !entry.introduction().equals(introduction);
		entry.told(introduction);
		if (entry.upUntold) {
			tellUp(entry, now);
		}
		else if (changed) {
			this.effects.accept(new Effect.MetadataChanged(entry.snapshot()));
		}
	}

	void slower(MemberEntry entry, Duration every) {
		this.effects.accept(new Effect.Slower(entry.snapshot(), every));
	}

	/**
	 * Every other attempt after one that failed is made without the port that was
	 * announced: anybody may have told it.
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
