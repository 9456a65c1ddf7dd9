package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.LongSupplier;

import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.HostRateLimiter;
import org.jspecify.annotations.Nullable;

/**
 * Sends questions where their nodes may hear them. Whoever announces a name may have
 * forged where it comes from: a host gets so many in a second, and no more.
 */
final class ChallengeSender {

	/**
	 * How many go to the sockets that a host announces from.
	 */
	static final int DIRECT_PER_SECOND_AND_HOST = 128;

	private static final int DIRECT_PER_SECOND = 4096;

	/**
	 * How many go to the cluster's port at a host, and how many to the group for it.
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
	 * @param channel carries the questions
	 * @param port the cluster's port
	 * @param clock tells the time, in nanoseconds of a monotonic clock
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
	 * Send a question.
	 * @param question the datagram
	 * @param host where the node was heard
	 * @param socket where it announces itself from, or {@code null} if that is not known
	 * @param again whether it was asked before, and has not answered
	 * @param everywhere whether the group is to hear it as well
	 */
	void send(byte[] question, InetAddress host, @Nullable InetSocketAddress socket, boolean again,
			boolean everywhere) {
		long now = this.clock.getAsLong();
		boolean sent = socket != null && this.directBudget.take(host, now) && send(socket, question);
		if (sent && !again) {
			return;
		}
		if (this.portBudget.take(host, now)) {
			send(new InetSocketAddress(host, this.port), question);
		}
		if ((!sent || everywhere) && this.groupBudget.take(host, now)) {
			this.channel.sendToGroup(question);
		}
	}

	/**
	 * Send to one node, if there is a route to it; the group may reach it without one.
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
