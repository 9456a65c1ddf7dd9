package io.macula.gossip.distribution.handshake;

import java.util.regex.Pattern;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The identity and capabilities that a node presents in the handshake.
 *
 * @param name its name
 * @param flags its {@link DistributionFlags}
 * @param creation its incarnation, an unsigned 32-bit number
 * @param environment the name of its environment, if it has one
 */
public record HandshakeNode(NodeName name, long flags, long creation, @Nullable String environment) {

	private static final Pattern ENVIRONMENT = Pattern.compile("[A-Za-z0-9._-]{1,64}");

	public static boolean isValidEnvironment(String environment) {
		return ENVIRONMENT.matcher(environment).matches();
	}

	/**
	 * Return this identity, saying whether the node encrypts links.
	 * @param encrypts whether it does
	 * @return the identity
	 */
	public HandshakeNode encrypting(boolean encrypts) {
		return encrypts
				? new HandshakeNode(this.name, this.flags | DistributionFlags.ENCRYPTS, this.creation, this.environment)
				: this;
	}

	public boolean encrypts() {
		return (this.flags & DistributionFlags.ENCRYPTS) != 0;
	}

	public boolean isHidden() {
		return (this.flags & DistributionFlags.PUBLISHED) == 0;
	}

	public boolean sendsMetadata() {
		return (this.flags & DistributionFlags.SENDS_METADATA) != 0;
	}

	/**
	 * Return whether both sides support monitoring processes by name, which {@code
	 * gen_server} calls use. Nodes built on {@code libei} do not, and close the link when
	 * they receive a monitor.
	 * @return whether this node may send it monitors
	 */
	public boolean supportsNamedMonitors() {
		return bothSupport(DistributionFlags.DIST_MONITOR | DistributionFlags.DIST_MONITOR_NAME);
	}

	/**
	 * Return whether both sides support messages to aliases, as used up to OTP 29.
	 * @return whether this node may send them
	 */
	public boolean supportsAliasMessages() {
		return bothSupport(DistributionFlags.ALIAS);
	}

	/**
	 * Return whether both sides support messages whose kind of target is given by flags
	 * ({@code ALTACT_SIG}), available since OTP 28.
	 * @return whether this node may send them
	 */
	public boolean supportsFlaggedMessages() {
		return bothSupport(DistributionFlags.ALTACT_SIG);
	}

	/**
	 * Return whether both sides support messages that carry the Java types of their
	 * values.
	 * @return whether this node may send them
	 */
	public boolean supportsTypedMessages() {
		return bothSupport(DistributionFlags.TYPED_MESSAGES);
	}

	/**
	 * Return whether both sides exchange readiness.
	 * @return whether this node may send it
	 */
	public boolean supportsReadiness() {
		return bothSupport(DistributionFlags.READINESS);
	}

	/**
	 * Return whether both sides support sending large frames in fragments, which is never
	 * the case with a BEAM node.
	 * @return whether this node may send them
	 */
	public boolean supportsFragments() {
		return bothSupport(DistributionFlags.LARGE_FRAME_FRAGMENTS);
	}

	private boolean bothSupport(long flags) {
		return (DistributionFlags.expand(this.flags) & DistributionFlags.OURS & flags) == flags;
	}

}
