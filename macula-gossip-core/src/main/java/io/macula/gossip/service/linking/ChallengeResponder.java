package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.HostRateLimiter;
import io.macula.gossip.service.diagnostics.Refusals;
import org.jspecify.annotations.Nullable;

/**
 * Responds to incoming challenges, and passes incoming responses to
 * {@link PendingChallenges}. Creating a challenge requires the key, but anyone can replay
 * one, so challenges that were already answered have a separate rate limit. In an open
 * cluster everyone has the key, and a response shows only that its node is alive. Owned
 * by the receiving thread.
 */
public final class ChallengeResponder {

	private static final int PER_SECOND_AND_HOST = 256;

	private static final int PER_SECOND = 4096;

	private static final int REPEATED_PER_SECOND_AND_HOST = 64;

	private static final int REPEATED_PER_SECOND = 1024;

	/**
	 * Number of nonces kept to recognize repeated challenges.
	 */
	private static final int MAX_NONCES = 4096;

	private final ChallengeFormat format;

	private final ChallengeFormat.Decoder decoder;

	private final NodeName self;

	private final IntSupplier linkPort;

	private final LinkLayer node;

	private final AnnouncementChannel channel;

	private final @Nullable PendingChallenges pending;

	private final Consumer<Decoded.Response> responses;

	private final LongSupplier clock;

	private final HostRateLimiter limiter;

	private final HostRateLimiter replayLimiter;

	/**
	 * The nonces of the most recently answered challenges.
	 */
	private final Set<String> answeredNonces = new LinkedHashSet<>();

	/**
	 * Create a responder.
	 * @param format the wire format of challenges and responses
	 * @param self the name of this node
	 * @param linkPort supplies the TCP port for links, or 0 if none is offered
	 * @param node supplies this node's incarnation
	 * @param channel the channel that receives challenges and sends responses
	 * @param pending the challenges that this node sent before dialling; {@code null} in
	 * an open cluster
	 * @param responses also takes each verified response
	 * @param clock a monotonic clock, in nanoseconds
	 */
	ChallengeResponder(ChallengeFormat format, NodeName self, IntSupplier linkPort, LinkLayer node,
			AnnouncementChannel channel, @Nullable PendingChallenges pending, Consumer<Decoded.Response> responses,
			LongSupplier clock) {
		this.format = format;
		this.decoder = format.newDecoder();
		this.self = self;
		this.linkPort = linkPort;
		this.node = node;
		this.channel = channel;
		this.pending = pending;
		this.responses = responses;
		this.clock = clock;
		this.limiter = new HostRateLimiter(PER_SECOND_AND_HOST, PER_SECOND, clock.getAsLong());
		this.replayLimiter = new HostRateLimiter(REPEATED_PER_SECOND_AND_HOST, REPEATED_PER_SECOND, clock.getAsLong());
	}

	/**
	 * Handle a datagram that is not an announcement.
	 * @param buffer the datagram, starting at index 0
	 * @param length the length of the datagram in bytes
	 * @param source the sender's address
	 * @param alive called with the node and source address of a response
	 * @return the result, or {@code null} if the datagram is neither a challenge nor a
	 * response, or if it is a keyed one and this cluster is open
	 */
	public @Nullable AnnouncementResult received(byte[] buffer, int length, InetSocketAddress source,
			BiConsumer<NodeName, InetSocketAddress> alive) {
		Decoded decoded = this.decoder.decode(buffer, length);
		if (decoded instanceof Decoded.Challenge challenge) {
			return respond(challenge, source);
		}
		if (decoded instanceof Decoded.Response response) {
			if (this.pending != null) {
				this.pending.responseReceived(response, source.getAddress());
			}
			this.responses.accept(response);
			alive.accept(response.node(), source);
			return AnnouncementResult.PROOF;
		}
		if (this.pending == null || !(decoded instanceof Decoded.Refusal refusal)) {
			return null;
		}
		return (refusal == Decoded.Refusal.FORGED && isRetry(buffer, length)) ? AnnouncementResult.PROOF
				: Refusals.result(refusal);
	}

	/**
	 * A node tries each of its keys, and on each route. So during a rotation, an unknown
	 * key is normal in a challenge for another node, or in one that has been answered.
	 */
	private boolean isRetry(byte[] buffer, int length) {
		Decoded.Challenge challenge = ChallengeFormat.Decoder.readUnverified(buffer, length);
		return challenge != null
				&& (!challenge.node().equals(this.self) || this.answeredNonces.contains(challenge.nonce()));
	}

	/**
	 * Retry some unanswered challenges. Called after each round of reading the queued
	 * datagrams.
	 */
	public void roundEnded() {
		if (this.pending != null) {
			this.pending.retrySome();
		}
	}

	private AnnouncementResult respond(Decoded.Challenge challenge, InetSocketAddress source) {
		int port = this.linkPort.getAsInt();
		if (!challenge.node().equals(this.self) || port == 0) {
			return AnnouncementResult.PROOF;
		}
		HostRateLimiter limiter = this.answeredNonces.contains(challenge.nonce()) ? this.replayLimiter : this.limiter;
		if (!limiter.tryAcquire(source.getAddress(), this.clock.getAsLong())) {
			return AnnouncementResult.LIMITED;
		}
		remember(challenge.nonce());
		try {
			this.channel.reply(source,
					this.format.response(challenge, port, this.node.incarnation(), this.node.encrypts()));
		}
		catch (IOException ex) {
			// The sender retries
		}
		return AnnouncementResult.PROOF;
	}

	private void remember(String nonce) {
		if (this.answeredNonces.add(nonce) && this.answeredNonces.size() > MAX_NONCES) {
			this.answeredNonces.remove(this.answeredNonces.iterator().next());
		}
	}

}
