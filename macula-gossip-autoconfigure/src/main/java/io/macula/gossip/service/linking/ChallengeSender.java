package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.LongSupplier;

import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.HostRateLimiter;
import org.jspecify.annotations.Nullable;

/**
 * Sends a challenge to the addresses at which its node may receive it. The source address of an announcement can be forged, so challenges are rate-limited per host.
 */
final class ChallengeSender {

	/**
	 * Limit for challenges sent directly to the source sockets of a host's announcements.
	 */
	static final int DIRECT_PER_SECOND_AND_HOST = 128;

	private static final int DIRECT_PER_SECOND = 4096;

	/**
	 * Limit for challenges sent to the cluster's port on a host and, separately, for those multicast on behalf of that host.
	 */
	static final int WIDER_PER_SECOND_AND_HOST = 16;

	private static final int WIDER_PER_SECOND = 64;

	private final AnnouncementChannel channel;

	private final int port;

	private final LongSupplier clock;

	private final HostRateLimiter directBudget;

	private final HostRateLimiter portBudget;

	private final HostRateLimiter groupBudget;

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
		this.directBudget = new HostRateLimiter(DIRECT_PER_SECOND_AND_HOST, DIRECT_PER_SECOND, now);
		this.portBudget = new HostRateLimiter(WIDER_PER_SECOND_AND_HOST, WIDER_PER_SECOND, now);
		this.groupBudget = new HostRateLimiter(WIDER_PER_SECOND_AND_HOST, WIDER_PER_SECOND, now);
	}

	/**
	 * Send a challenge.
	 * @param question the encoded challenge
	 * @param host the address that the node's announcement came from
	 * @param socket the source socket of the node's announcements, or {@code null} if unknown
	 * @param again whether this is a retry
	 * @param everywhere whether to send it to the multicast group as well
	 */
	void send(byte[] question, InetAddress host, @Nullable InetSocketAddress socket, boolean again,
			boolean everywhere) {
		long now = this.clock.getAsLong();
		boolean sent = socket != null && this.directBudget.tryAcquire(host, now) && send(socket, question);
		if (sent && !again) {
			return;
		}
		if (this.portBudget.tryAcquire(host, now)) {
			send(new InetSocketAddress(host, this.port), question);
		}
		if ((!sent || everywhere) && this.groupBudget.tryAcquire(host, now)) {
			this.channel.sendToGroup(question);
		}
	}

	/**
	 * Send by unicast. This fails if there is no route to the node, which multicast may still reach.
	 */
	private boolean send(InetSocketAddress to, byte[] question) {
		try {
			this.channel.send(to, question);
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
