package io.macula.gossip.distribution.frame;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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

	private final byte[] seed = new byte[32];

	private final MessageDigest digest;

	private long references;

	private final AtomTerm node;

	private final long incarnation;

	private final AtomicLong processes = new AtomicLong();

	public Identifiers(NodeName node, long incarnation) {
		this.node = AtomTerm.of(node.value());
		this.incarnation = incarnation;
		new SecureRandom().nextBytes(this.seed);
		try {
			this.digest = MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every JVM has SHA-256", ex);
		}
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
	 * place of the called process. It is the hash of a secret seed and a counter, because
	 * {@link SecureRandom} may read a device on the caller's thread.
	 */
	public synchronized ReferenceTerm reference() {
		this.digest.update(this.seed);
		ByteBuffer hash = ByteBuffer
			.wrap(this.digest.digest(ByteBuffer.allocate(Long.BYTES).putLong(this.references++).array()));
		return new ReferenceTerm(this.node, this.incarnation, List.of((long) hash.getInt() & ((1 << FIRST_BITS) - 1),
				Integer.toUnsignedLong(hash.getInt()), Integer.toUnsignedLong(hash.getInt())));
	}

}
