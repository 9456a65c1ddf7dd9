package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;

import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.membership.Member;
import io.macula.gossip.multicast.AnnouncementChannel;
import org.jspecify.annotations.Nullable;

/**
 * Probes linked nodes with UDP challenges. Thread-safe.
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
	 * Probe a suspected node, which may accept only another of this node's keys. This
	 * node's own key goes first, so that the other does not count as forged.
	 */
	void probe(Member member) {
		ChallengeFormat challengeFormat = this.challengeFormat;
		if (challengeFormat != null) {
			byte[] nonce = ChallengeFormat.newNonce();
			send(member, challengeFormat.challenge(member.name(), nonce, 0));
			if (challengeFormat.keys() > 1) {
				send(member, challengeFormat.challenge(member.name(), nonce,
						ThreadLocalRandom.current().nextInt(1, challengeFormat.keys())));
			}
		}
	}

	/**
	 * Challenge a node with this node's own key.
	 */
	void challenge(Member member) {
		if (this.challengeFormat != null) {
			send(member, this.challengeFormat.challenge(member.name(), ChallengeFormat.newNonce(), 0));
		}
	}

	/**
	 * Send to the node's source socket and also to the cluster's port, which may be the
	 * only one that a firewall allows.
	 */
	private void send(Member member, byte[] challenge) {
		send(member.source(), challenge);
		send(new InetSocketAddress(member.address(), this.groupPort), challenge);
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
