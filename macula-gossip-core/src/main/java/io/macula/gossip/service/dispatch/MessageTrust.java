package io.macula.gossip.service.dispatch;

import java.net.InetAddress;
import java.util.function.Predicate;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import io.macula.gossip.service.diagnostics.RateLimitedLog.Kind;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Keeps messages away from untrusted nodes, in both directions. It judges by the address
 * of the link, because a message can precede its sender's up event. Thread-safe.
 */
public final class MessageTrust {

	/**
	 * For a cluster in which every linked node is trusted.
	 */
	public static final MessageTrust ALL = new MessageTrust();

	private final @Nullable Restriction restriction;

	private MessageTrust() {
		this.restriction = null;
	}

	/**
	 * Create the rule of an open cluster.
	 * @param settings the settings
	 * @param self the name of this node
	 * @param trusted tests the address of a link
	 * @param warnings receives the refusals
	 */
	public MessageTrust(GossipSettings settings, NodeName self, Predicate<InetAddress> trusted,
			RateLimitedLog warnings) {
		this.restriction = new Restriction(settings, self, trusted, warnings);
	}

	/**
	 * Return whether a message that has arrived on a link may be handled, and warn if
	 * not.
	 */
	boolean accepts(NodeName sender, InetAddress address, String process) {
		Restriction rule = this.restriction;
		if (rule == null || rule.trusted().test(address)) {
			return true;
		}
		rule.warn(Kind.UNTRUSTED_SENDER, "refused a message from " + sender + " to '" + process + "'");
		return false;
	}

	/**
	 * Return why nothing may be sent to a node, or {@code null}. Warns if the node is not
	 * trusted.
	 */
	@Nullable String refusal(LinkLayer links, NodeName node, String process) {
		Restriction rule = this.restriction;
		if (rule == null || node.equals(rule.self())) {
			return null;
		}
		NodeLink link = links.link(node);
		if (link == null) {
			// A link that opened before the send would not have been checked
			return "there is no link to the node";
		}
		if (rule.trusted().test(link.remote())) {
			return null;
		}
		rule.warn(Kind.UNTRUSTED_RECEIVER, "did not send a message to '" + LogText.sanitize(process) + "' on " + node);
		return rule.reason();
	}

	private record Restriction(GossipSettings settings, NodeName self, Predicate<InetAddress> trusted,
			RateLimitedLog warnings) {

		String reason() {
			return "the cluster is open, and that node is on another machine. %s, or set macula.gossip.trust-open-cluster=true if you trust the whole network"
				.formatted(this.settings.howToClose());
		}

		void warn(Kind kind, String what) {
			this.warnings.defer(kind,
					() -> "Cluster '%s': %s, because %s.".formatted(this.settings.cluster(), what, reason()));
		}

	}

}
