package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.HostRateLimiter;
import org.jspecify.annotations.Nullable;

/**
 * Sends a challenge to the addresses at which its node may receive it. The source address
 * of an announcement can be forged, so challenges are rate-limited per host.
 */
final class ChallengeSender {

	/**
	 * Limit for challenges sent directly to the source sockets of a host's announcements.
	 */
	static final int DIRECT_PER_SECOND_AND_HOST = 128;

	private static final int DIRECT_PER_SECOND = 4096;

	/**
	 * Limit for challenges sent to the cluster's port on a host and, separately, for
	 * those multicast on behalf of that host.
	 */
	static final int FALLBACK_PER_SECOND_AND_HOST = 16;

	private static final int FALLBACK_PER_SECOND = 64;

	/**
	 * Limit for the challenges that the whole cluster multicasts for lost links. Every
	 * node reads each of them, and an overload loses many links at once. A node may
	 * always send one.
	 */
	static final int GROUP_REDIALS_PER_SECOND = 64;

	private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final AnnouncementChannel channel;

	private final int port;

	private final LongSupplier clock;

	private final HostRateLimiter directLimiter;

	private final HostRateLimiter portLimiter;

	private final HostRateLimiter groupLimiter;

	private int members;

	private int groupRedials;

	private long groupRedialsSince;

	/**
	 * Create a sender.
	 * @param channel the channel that sends the challenges
	 * @param port the cluster's port
	 * @param clock a monotonic clock, in nanoseconds
	 */
	ChallengeSender(AnnouncementChannel channel, int port, LongSupplier clock) {
		this.channel = channel;
		this.port = port;
		this.clock = clock;
		long now = clock.getAsLong();
		this.groupRedialsSince = now;
		this.directLimiter = new HostRateLimiter(DIRECT_PER_SECOND_AND_HOST, DIRECT_PER_SECOND, now);
		this.portLimiter = new HostRateLimiter(FALLBACK_PER_SECOND_AND_HOST, FALLBACK_PER_SECOND, now);
		this.groupLimiter = new HostRateLimiter(FALLBACK_PER_SECOND_AND_HOST, FALLBACK_PER_SECOND, now);
	}

	synchronized void setMembers(int members) {
		this.members = members;
	}

	/**
	 * Send a challenge.
	 * @param challenge the encoded challenge
	 * @param host the address that the node's announcement came from
	 * @param socket the source socket of the node's announcements, or {@code null} if
	 * unknown
	 * @param retry whether this is a retry
	 * @param alsoMulticast whether to send it to the multicast group as well
	 * @param redial whether the node has been linked with this one
	 */
	void send(byte[] challenge, InetAddress host, @Nullable InetSocketAddress socket, boolean retry,
			boolean alsoMulticast, boolean redial) {
		long now = this.clock.getAsLong();
		boolean sent = socket != null && this.directLimiter.tryAcquire(host, now) && send(socket, challenge);
		if (sent && !retry) {
			return;
		}
		if (this.portLimiter.tryAcquire(host, now)) {
			send(new InetSocketAddress(host, this.port), challenge);
		}
		if ((!sent || alsoMulticast) && (!redial || mayRedialByGroup(now)) && this.groupLimiter.tryAcquire(host, now)) {
			this.channel.sendToGroup(challenge);
		}
	}

	private synchronized boolean mayRedialByGroup(long now) {
		if (now - this.groupRedialsSince >= SECOND_NANOS) {
			this.groupRedialsSince = now;
			this.groupRedials = 0;
		}
		return ++this.groupRedials <= Math.max(1, GROUP_REDIALS_PER_SECOND / (this.members + 1));
	}

	/**
	 * Send by unicast. This fails if there is no route to the node, which multicast may
	 * still reach.
	 */
	private boolean send(InetSocketAddress to, byte[] challenge) {
		try {
			this.channel.send(to, challenge);
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
