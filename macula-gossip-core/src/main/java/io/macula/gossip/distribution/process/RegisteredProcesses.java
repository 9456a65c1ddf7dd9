package io.macula.gossip.distribution.process;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.distribution.frame.Identifiers;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * The registry of this node's named processes. Thread-safe.
 */
public final class RegisteredProcesses {

	private final Map<String, Mailbox> mailboxes = new ConcurrentHashMap<>();

	private final Identifiers identifiers;

	private final long netKernel;

	private final long caller;

	public RegisteredProcesses(Identifiers identifiers) {
		this.identifiers = identifiers;
		this.netKernel = identifiers.nextProcess();
		this.caller = identifiers.nextProcess();
	}

	PidTerm netKernel() {
		return this.identifiers.pid(this.netKernel);
	}

	/**
	 * Return the pid of the process that makes the calls of this node.
	 * @return the pid
	 */
	public PidTerm caller() {
		return this.identifiers.pid(this.caller);
	}

	public void add(Mailbox mailbox) {
		if (mailbox.name().equals(ReservedNames.NET_KERNEL)
				|| this.mailboxes.putIfAbsent(mailbox.name(), mailbox) != null) {
			throw new IllegalArgumentException(
					"The name '%s' is already registered on this node; choose another".formatted(mailbox.name()));
		}
	}

	public @Nullable PidTerm pid(String name) {
		Mailbox mailbox = this.mailboxes.get(name);
		return (mailbox != null) ? this.identifiers.pid(mailbox.process()) : null;
	}

	public @Nullable Mailbox remove(String name) {
		return this.mailboxes.remove(name);
	}

	/**
	 * Report the dropped messages that have not been reported yet, for every mailbox.
	 */
	public void reportDropped() {
		this.mailboxes.values().forEach(Mailbox::reportDropped);
	}

	/**
	 * Look up a mailbox by pid or registered name.
	 * @param target the pid or name
	 * @return the mailbox, or {@code null}
	 */
	@Nullable Mailbox mailbox(Term target) {
		if (target instanceof AtomTerm name) {
			return this.mailboxes.get(name.name());
		}
		if (target instanceof PidTerm pid && this.identifiers.isOurs(pid)) {
			for (Mailbox mailbox : this.mailboxes.values()) {
				if (mailbox.process() == pid.id()) {
					return mailbox;
				}
			}
		}
		return null;
	}

	/**
	 * Look up a process number by pid or registered name.
	 * @param target the pid or name
	 * @return the number, or 0 if there is no such process
	 */
	long process(Term target) {
		if (target.equals(AtomTerm.of(ReservedNames.NET_KERNEL)) || target.equals(netKernel())) {
			return this.netKernel;
		}
		if (target.equals(caller())) {
			return this.caller;
		}
		Mailbox mailbox = mailbox(target);
		return (mailbox != null) ? mailbox.process() : 0;
	}

}
