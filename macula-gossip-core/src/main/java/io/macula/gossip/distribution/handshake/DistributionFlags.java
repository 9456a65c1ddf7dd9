package io.macula.gossip.distribution.handshake;

import java.util.ArrayList;
import java.util.List;

/**
 * The capability flags that nodes exchange in the handshake.
 * <p>
 * Source: ERTS User's Guide, "Distribution Protocol", section "Distribution Flags".
 */
public final class DistributionFlags {

	static final long PUBLISHED = 0x01;

	static final long EXTENDED_REFERENCES = 0x04;

	static final long DIST_MONITOR = 0x08;

	static final long FUN_TAGS = 0x10;

	static final long DIST_MONITOR_NAME = 0x20;

	static final long NEW_FUN_TAGS = 0x80;

	static final long EXTENDED_PIDS_PORTS = 0x100;

	static final long EXPORT_PTR_TAG = 0x200;

	static final long BIT_BINARIES = 0x400;

	static final long NEW_FLOATS = 0x800;

	static final long SMALL_ATOM_TAGS = 0x4000;

	static final long UTF8_ATOMS = 0x10000;

	static final long MAP_TAG = 0x20000;

	static final long BIG_CREATION = 0x40000;

	static final long SEND_SENDER = 0x80000;

	static final long EXIT_PAYLOAD = 0x400000;

	static final long HANDSHAKE_23 = 0x1000000;

	static final long UNLINK_ID = 0x2000000;

	static final long MANDATORY_25_DIGEST = 0x4000000;

	static final long SPAWN = 1L << 32;

	static final long NAME_ME = 1L << 33;

	static final long V4_NC = 1L << 34;

	static final long ALIAS = 1L << 35;

	static final long ALTACT_SIG = 1L << 37;

	/**
	 * This side sends its metadata to {@code macula_gossip} as the first message. A
	 * private flag: BEAM nodes neither set nor check it, and OTP allocates new flags from
	 * the low bits.
	 */
	static final long SENDS_METADATA = 1L << 62;

	/**
	 * This side reads messages that carry the Java types of their values. A private flag.
	 */
	static final long TYPED_MESSAGES = 1L << 61;

	/**
	 * This side accepts large frames in fragments, and other frames unchanged. A private
	 * flag, because OTP's own fragment flag implies a header on every frame.
	 */
	static final long LARGE_FRAME_FRAGMENTS = 1L << 60;

	/**
	 * This side reads the readiness that follows a node's metadata, and acknowledges it.
	 * A private flag, like the three above.
	 */
	static final long READINESS = 1L << 59;

	/**
	 * This side encrypts links with its cookie. A private flag. It is not authenticated,
	 * so it only serves a dialling side that has sent no UDP challenge.
	 */
	static final long ENCRYPTS = 1L << 58;

	/**
	 * The flags that OTP 25 requires; {@link #MANDATORY_25_DIGEST} can stand for all of
	 * them.
	 */
	static final long MANDATORY_25 = EXTENDED_REFERENCES | FUN_TAGS | EXTENDED_PIDS_PORTS | NEW_FUN_TAGS
			| EXPORT_PTR_TAG | BIT_BINARIES | NEW_FLOATS | UTF8_ATOMS | MAP_TAG | BIG_CREATION | HANDSHAKE_23;

	/**
	 * The flags that OTP 26, 27 and 28 require in addition to {@link #MANDATORY_25}.
	 */
	static final long MANDATORY_26 = V4_NC | UNLINK_ID;

	/**
	 * The flags that this node advertises: the mandatory ones and those that it
	 * implements. It has no atom cache and no distribution header, and therefore no OTP
	 * fragments.
	 */
	static final long OURS = MANDATORY_25 | MANDATORY_26 | MANDATORY_25_DIGEST | DIST_MONITOR | DIST_MONITOR_NAME
			| SMALL_ATOM_TAGS | SEND_SENDER | EXIT_PAYLOAD | SPAWN | ALIAS | ALTACT_SIG | SENDS_METADATA
			| TYPED_MESSAGES | LARGE_FRAME_FRAGMENTS | READINESS;

	private static final String[] NAMES = { "PUBLISHED", "ATOM_CACHE", "EXTENDED_REFERENCES", "DIST_MONITOR",
			"FUN_TAGS", "DIST_MONITOR_NAME", "HIDDEN_ATOM_CACHE", "NEW_FUN_TAGS", "EXTENDED_PIDS_PORTS",
			"EXPORT_PTR_TAG", "BIT_BINARIES", "NEW_FLOATS", "UNICODE_IO", "DIST_HDR_ATOM_CACHE", "SMALL_ATOM_TAGS",
			"ETS_COMPRESSED", "UTF8_ATOMS", "MAP_TAG", "BIG_CREATION", "SEND_SENDER", "BIG_SEQTRACE_LABELS",
			"PENDING_CONNECT", "EXIT_PAYLOAD", "FRAGMENTS", "HANDSHAKE_23", "UNLINK_ID", "MANDATORY_25_DIGEST" };

	private DistributionFlags() {
	}

	/**
	 * Return the flags that this node advertises.
	 * @param hidden whether it stays out of other nodes' lists of visible nodes
	 * @return the flags
	 */
	public static long ours(boolean hidden) {
		return hidden ? OURS : OURS | PUBLISHED;
	}

	static long expand(long flags) {
		return ((flags & MANDATORY_25_DIGEST) != 0) ? flags | MANDATORY_25 : flags;
	}

	/**
	 * List the required flags that a peer lacks. This node requires only those that OTP
	 * 25 does.
	 * @param flags the peer's flags
	 * @return the names of the missing flags
	 */
	static List<String> missing(long flags) {
		long missing = MANDATORY_25 & ~expand(flags);
		List<String> names = new ArrayList<>();
		for (int bit = 0; bit < NAMES.length; bit++) {
			if ((missing & (1L << bit)) != 0) {
				names.add(NAMES[bit]);
			}
		}
		return names;
	}

}
