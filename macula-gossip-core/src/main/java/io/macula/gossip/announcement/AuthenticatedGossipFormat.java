package io.macula.gossip.announcement;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Format of libcluster's {@code Cluster.Strategy.AuthenticatedGossip}: the sender's time
 * in milliseconds and its name in UTF-8, in a {@link Seal}. It has no leave message.
 */
public final class AuthenticatedGossipFormat implements AnnouncementFormat {

	/** A last time that is further ahead is from before a correction of the clock. */
	private static final long MAX_AHEAD_MILLIS = 10_000;

	private final List<Secret> secrets;

	private final Clock clock;

	private final AtomicLong lastSent = new AtomicLong();

	/**
	 * Create a format.
	 * @param secrets the accepted secrets or cookies, of which the first seals
	 * @param clock dates the announcements, and checks those of others
	 */
	public AuthenticatedGossipFormat(List<Secret> secrets, Clock clock) {
		this.secrets = List.copyOf(secrets);
		this.clock = clock;
	}

	/**
	 * Return whether a datagram begins like one of this format.
	 */
	public static boolean hasPrefix(byte[] buffer, int length) {
		return Seal.hasHeader(buffer, length);
	}

	@Override
	public byte[] announcement(NodeName node, int linkPort) {
		return forEachDestination(node, linkPort).get();
	}

	/**
	 * A receiver takes each time only once, and may be a destination twice.
	 */
	@Override
	public Supplier<byte[]> forEachDestination(NodeName node, int linkPort) {
		Seal seal = new Seal(this.secrets.get(0));
		byte[] name = node.value().getBytes(StandardCharsets.UTF_8);
		return () -> seal.close(ByteBuffer.allocate(Long.BYTES + name.length).putLong(nextTime()).put(name).array());
	}

	private long nextTime() {
		long now = this.clock.millis();
		return this.lastSent.updateAndGet((last) -> (last >= now && last - now < MAX_AHEAD_MILLIS) ? last + 1 : now);
	}

	@Override
	public byte @Nullable [] leave(NodeName node, long epochMillis) {
		return null;
	}

	@Override
	public AnnouncementDecoder newDecoder() {
		return new AuthenticatedGossipDecoder(this.secrets, this.clock);
	}

}
