package io.macula.gossip.distribution;

import java.net.InetAddress;

import io.macula.gossip.distribution.handshake.Cookie;
import org.jspecify.annotations.Nullable;

/**
 * Where to connect to a node. Immutable.
 *
 * @param address an address of the node's host
 * @param exact whether to connect to exactly this address; otherwise the host name is
 * resolved, and the address only supplies the scope of a link-local result
 * @param port the TCP port that accepts links, or 0 to query the host's EPMD
 * @param incarnation the node's creation, or 0 to accept any
 * @param known whether the node was linked at this address before, which gives it
 * priority over other nodes
 * @param cookie the only cookie to authenticate with, or {@code null} to try each
 * outgoing cookie
 * @param encrypts whether the node has proven that it encrypts links
 * @param guessed whether the node at the address may have another name, under which it
 * may be linked already
 */
public record Destination(InetAddress address, boolean exact, int port, long incarnation, boolean known,
		@Nullable Cookie cookie, boolean encrypts, boolean guessed) {

	/**
	 * Return the destination of a node whose host name is to be resolved.
	 * @param address the source address of its announcement
	 * @return the destination
	 */
	public static Destination announcedFrom(InetAddress address) {
		return new Destination(address, false, 0, 0, false, null, false, false);
	}

	/**
	 * Return the destination of a node at an exact address, whose port is queried from
	 * EPMD.
	 * @param address the address
	 * @return the destination
	 */
	public static Destination at(InetAddress address) {
		return new Destination(address, true, 0, 0, false, null, false, false);
	}

	/**
	 * Return the destination of a node that has reported its port.
	 * @param address the address
	 * @param port the port, 1 to 65535
	 * @param incarnation the node's creation, or 0 if unknown
	 * @return the destination
	 */
	public static Destination at(InetAddress address, int port, long incarnation) {
		return new Destination(address, true, port, incarnation, false, null, false, false);
	}

	/**
	 * Return a copy that records whether the node was linked at this address before.
	 * @param known whether it was linked there before
	 * @return the destination
	 */
	public Destination known(boolean known) {
		return new Destination(this.address, this.exact, this.port, this.incarnation, known, this.cookie, this.encrypts,
				this.guessed);
	}

	/**
	 * Return a copy for a node that has already proven that it has a cookie.
	 * @param cookie the only cookie to authenticate with
	 * @return the destination
	 */
	public Destination withCookie(Cookie cookie) {
		return new Destination(this.address, this.exact, this.port, this.incarnation, this.known, cookie, this.encrypts,
				this.guessed);
	}

	/**
	 * Return a copy that records whether the node encrypts links.
	 * @param encrypts what it has said in an authenticated response
	 * @return the destination
	 */
	public Destination encrypting(boolean encrypts) {
		return new Destination(this.address, this.exact, this.port, this.incarnation, this.known, this.cookie, encrypts,
				this.guessed);
	}

	/**
	 * Return a copy that records whether the node's name is a guess.
	 * @param guessed whether it is
	 * @return the destination
	 */
	public Destination guessed(boolean guessed) {
		return new Destination(this.address, this.exact, this.port, this.incarnation, this.known, this.cookie,
				this.encrypts, guessed);
	}

}
