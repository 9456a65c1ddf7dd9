package io.macula.gossip.service.diagnostics;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;

import io.macula.gossip.membership.Member;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import org.jspecify.annotations.Nullable;

/**
 * Explains a failed handshake in terms of the keys that the user has set, and remembers
 * which hosts have used another key. Thread-safe.
 */
public final class KeyMismatch {

	private static final int MAX_HOSTS = 64;

	private final GossipSettings settings;

	private final Map<InetAddress, Long> seenAt = new LinkedHashMap<>(MAX_HOSTS, 0.75f, true);

	public KeyMismatch(GossipSettings settings) {
		this.settings = settings;
	}

	/**
	 * Record that a host has used another key in a challenge or a handshake.
	 */
	public synchronized void seenFrom(InetAddress host) {
		this.seenAt.put(host, this.settings.transport().nanoTime());
		if (this.seenAt.size() > MAX_HOSTS) {
			this.seenAt.remove(this.seenAt.keySet().iterator().next());
		}
	}

	/**
	 * Return whether a host has recently used another key.
	 */
	public synchronized boolean wasSeenFrom(InetAddress host) {
		Long at = this.seenAt.get(host);
		return at != null && this.settings.transport().nanoTime()
				- at < this.settings.membership().limits().forgetAfter().toNanos();
	}

	/**
	 * Return whether the user has set a cookie.
	 */
	public boolean hasExplicitCookie() {
		CookieChoice cookies = this.settings.cookies();
		return cookies != null && cookies.isExplicit();
	}

	/**
	 * Explain a handshake that has failed on the cookie.
	 * @param member the other node, if it is known
	 * @param detail the handshake's own reason
	 */
	public String explain(@Nullable Member member, String detail) {
		if (hasExplicitCookie()) {
			return detail + ". Set macula.gossip.distribution.cookie to the same cookie on both nodes";
		}
		CookieChoice cookies = this.settings.cookies();
		if (cookies == null || cookies.open()) {
			return "it does not accept this node, which has no secret. If it has a macula.gossip.secret or a cookie, set the same one here; otherwise see its log";
		}
		return (member != null && member.source() != null)
				? "it announces itself with this node's secret, but has another cookie. Set macula.gossip.distribution.cookie to its cookie"
				: "it has another secret or cookie. Set the same macula.gossip.secret there. If it has that secret and another cookie, as a BEAM node may, set macula.gossip.distribution.cookie to that cookie";
	}

}
