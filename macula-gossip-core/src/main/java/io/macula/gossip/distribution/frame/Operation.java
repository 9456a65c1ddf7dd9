package io.macula.gossip.distribution.frame;

/**
 * The operation codes of control messages.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Protocol between Connected
 * Nodes".
 */
public final class Operation {

	public static final int LINK = 1;

	public static final int SEND = 2;

	public static final int EXIT = 3;

	public static final int UNLINK = 4;

	public static final int REG_SEND = 6;

	static final int SEND_TT = 12;

	public static final int EXIT_TT = 13;

	static final int REG_SEND_TT = 16;

	public static final int MONITOR_P = 19;

	public static final int DEMONITOR_P = 20;

	public static final int MONITOR_P_EXIT = 21;

	public static final int SEND_SENDER = 22;

	static final int SEND_SENDER_TT = 23;

	public static final int PAYLOAD_EXIT = 24;

	public static final int PAYLOAD_EXIT_TT = 25;

	public static final int PAYLOAD_MONITOR_P_EXIT = 28;

	public static final int SPAWN_REQUEST = 29;

	public static final int SPAWN_REQUEST_TT = 30;

	public static final int SPAWN_REPLY = 31;

	static final int ALIAS_SEND = 33;

	public static final int UNLINK_ID = 35;

	static final int UNLINK_ID_ACK = 36;

	/**
	 * A signal whose target type and priority are given by flags. Available since OTP 28,
	 * it replaces {@link #ALIAS_SEND}, which OTP 30 removes.
	 */
	static final int ALTACT_SIG_SEND = 37;

	private Operation() {
	}

}
