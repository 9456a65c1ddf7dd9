package io.macula.gossip.distribution.frame;

import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;

/**
 * Makes the pids and references of this node. Safe for use by several threads.
 */
public final class Identifiers {

	/**
	 * OTP takes no more in the first number of a reference.
	 */
	private static final int FIRST_BITS = 18;

	private static final SecureRandom RANDOM = new SecureRandom();

	private final AtomTerm node;

	private final long incarnation;

	private final AtomicLong processes = new AtomicLong();

	public Identifiers(NodeName node, long incarnation) {
		this.node = AtomTerm.of(node.value());
		this.incarnation = incarnation;
	}

	/**
	 * Return a number for a process that is to be.
	 * @return the number, 1 or more
	 */
	public long nextProcess() {
		return this.processes.incrementAndGet() & 0xFFFFFFFFL;
	}

	public PidTerm pid(long process) {
		return new PidTerm(this.node, process, 0, this.incarnation);
	}

	public boolean isOurs(PidTerm pid) {
		return pid.equals(pid(pid.id()));
	}

	/**
	 * Return a reference that none guesses: who knows it was told, and may answer a call
	 * in the place of who was called.
	 */
	public ReferenceTerm reference() {
		return new ReferenceTerm(this.node, this.incarnation, List.of((long) RANDOM.nextInt() & ((1 << FIRST_BITS) - 1),
				Integer.toUnsignedLong(RANDOM.nextInt()), Integer.toUnsignedLong(RANDOM.nextInt())));
	}

}
