package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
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
 * Reads questions for proofs and proofs: answers the ones, and hands the others to those
 * that asked. Only who has the key can make a question, but anybody can repeat one: what
 * was answered already has a budget of its own. In an open cluster everybody has the key,
 * and a proof says no more than that its node is there. Belongs to the thread that
 * receives.
 */
public final class ChallengeResponder {

	private static final int PER_SECOND_AND_HOST = 256;

	private static final int PER_SECOND = 4096;

	private static final int REPEATED_PER_SECOND_AND_HOST = 64;

	private static final int REPEATED_PER_SECOND = 1024;

	/**
	 * How many questions are known when they come again.
	 */
	private static final int REMEMBERED = 4096;

	private final ChallengeFormat format;

	private final ChallengeFormat.Decoder decoder;

	private final NodeName self;

	private final IntSupplier linkPort;

	private final LinkLayer node;

	private final AnnouncementChannel channel;

	private final @Nullable PendingChallenges asks;

	private final LongSupplier clock;

	private final HostRateLimiter budget;

	private final HostRateLimiter repeated;

	/**
	 * The nonces of the questions that were answered last.
	 */
	private final Set<String> answered = new LinkedHashSet<>();

	/**
	 * Create what answers.
	 * @param format what proofs look like
	 * @param self name of this node
	 * @param linkPort tells the port at which it is to be linked to, or 0
	 * @param node tells its incarnation
	 * @param channel brings questions, and carries their answers
	 * @param asks what this node itself has asked before it connects; {@code null} in an
	 * open cluster
	 * @param clock tells the time, in nanoseconds of a monotonic clock
	 */
	ChallengeResponder(ChallengeFormat format, NodeName self, IntSupplier linkPort, LinkLayer node, AnnouncementChannel channel,
			@Nullable PendingChallenges asks, LongSupplier clock) {
		this.format = format;
		this.decoder = format.newDecoder();
		this.self = self;
		this.linkPort = linkPort;
		this.node = node;
		this.channel = channel;
		this.asks = asks;
		this.clock = clock;
		this.budget = new HostRateLimiter(PER_SECOND_AND_HOST, PER_SECOND, clock.getAsLong());
		this.repeated = new HostRateLimiter(REPEATED_PER_SECOND_AND_HOST, REPEATED_PER_SECOND, clock.getAsLong());
	}

	/**
	 * Read a datagram that is no announcement, and do what it asks for.
	 * @param buffer holds the datagram from its first byte
	 * @param length how many bytes it has
	 * @param source where it came from
	 * @param alive is told which node gave a proof, and from where
	 * @return what became of it, or {@code null} if it is neither question nor proof, or
	 * one with a key in an open cluster
	 */
	public @Nullable AnnouncementResult received(byte[] buffer, int length, InetSocketAddress source,
			BiConsumer<NodeName, InetSocketAddress> alive) {
		Decoded decoded = this.decoder.decode(buffer, length);
		if (decoded instanceof Decoded.Ask ask) {
			return asked(ask, source);
		}
		if (decoded instanceof Decoded.Proof proof) {
			if (this.asks != null) {
				this.asks.answered(proof, source.getAddress());
			}
			alive.accept(proof.node(), source);
			return AnnouncementResult.PROOF;
		}
		return (this.asks != null && decoded instanceof Decoded.Refusal refusal) ? Refusals.result(refusal) : null;
	}

	/**
	 * What waited was read: some whose proofs were not among it are asked again.
	 */
	public void roundEnded() {
		if (this.asks != null) {
			this.asks.repeatSome();
		}
	}

	private AnnouncementResult asked(Decoded.Ask ask, InetSocketAddress source) {
		int port = this.linkPort.getAsInt();
		if (!ask.node().equals(this.self) || port == 0) {
			return AnnouncementResult.PROOF;
		}
		HostRateLimiter budget = this.answered.contains(ask.nonce()) ? this.repeated : this.budget;
		if (!budget.take(source.getAddress(), this.clock.getAsLong())) {
			return AnnouncementResult.LIMITED;
		}
		remember(ask.nonce());
		try {
			this.channel.answer(source, this.format.proof(ask, port, this.node.incarnation()));
		}
		catch (IOException ex) {
			// It asks again
		}
		return AnnouncementResult.PROOF;
	}

	private void remember(String nonce) {
		if (this.answered.add(nonce) && this.answered.size() > REMEMBERED) {
			Iterator<String> oldest = this.answered.iterator();
			oldest.next();
			oldest.remove();
		}
	}

}
