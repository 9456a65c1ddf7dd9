package io.macula.gossip.distribution.frame;

/**
 * The flags of an {@link Operation#ALTACT_SIG_SEND} signal. The priority and trace token
 * flags are omitted because they have no effect on this node.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Protocol between Connected
 * Nodes".
 */
final class SignalFlags {

	/**
	 * The target is a process alias.
	 */
	static final int ALIAS = 4;

	/**
	 * The target is a registered name.
	 */
	static final int NAME = 8;

	/**
	 * The signal is an exit signal, not a message.
	 */
	static final int EXIT = 16;

	private SignalFlags() {
	}

}
