package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;

import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.membership.Member;
import io.macula.gossip.multicast.AnnouncementChannel;
import org.jspecify.annotations.Nullable;

/**
 * Probes suspected nodes with UDP challenges. Thread-safe.
 */
final class DatagramProbes {

	/**
	 * The format of challenges; {@code null} if the transport does not use sockets.
	 */
	private final @Nullable ChallengeFormat challengeFormat;

	private final AnnouncementChannel channel;

	private final int groupPort;

	DatagramProbes(@Nullable ChallengeFormat challengeFormat, AnnouncementChannel channel, int groupPort) {
		this.challengeFormat = challengeFormat;
		this.channel = channel;
		this.groupPort = groupPort;
	}

	/**
	 * Send a challenge to the node's source socket and also to the cluster's port, which
	 * may be the only one that a firewall allows.
	 */
	void probe(Member member) {
		ChallengeFormat challengeFormat = this.challengeFormat;
		if (challengeFormat != null) {
			int key = ThreadLocalRandom.current().nextInt(challengeFormat.keys());
			byte[] challenge = challengeFormat.challenge(member.name(), ChallengeFormat.newNonce(), key);
			send(member.source(), challenge);
			send(new InetSocketAddress(member.address(), this.groupPort), challenge);
		}
	}

	private void send(@Nullable InetSocketAddress to, byte[] challenge) {
		try {
			if (to != null) {
				this.channel.send(to, challenge);
			}
		}
		catch (IOException ex) {
			// The next probe retries
		}
	}

}
