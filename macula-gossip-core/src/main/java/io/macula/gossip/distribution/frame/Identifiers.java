package io.macula.gossip.distribution.frame;

import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;

/**
 * Creates this node's pids and references. Thread-safe.
 */
public final class Identifiers {

	/**
	 * The number of bits that OTP accepts in the first word of a reference.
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
	 * Allocate a number for a new process.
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
	 * Create an unguessable reference. Anyone who knows a call's reference can reply in
	 * place of the called process.
	 */
	public ReferenceTerm reference() {
		return new ReferenceTerm(this.node, this.incarnation, List.of((long) RANDOM.nextInt() & ((1 << FIRST_BITS) - 1),
				Integer.toUnsignedLong(RANDOM.nextInt()), Integer.toUnsignedLong(RANDOM.nextInt())));
	}

}
