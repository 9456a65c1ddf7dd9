package io.macula.gossip.announcement;

import java.util.List;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Format of Elixir's libcluster, strategy {@code Cluster.Strategy.Gossip} (libcluster
 * 3.5).
 * <p>
 * An announcement is {@code heartbeat::} and the Erlang external term <code>#{node =>
 * 'name@host'}</code>. With a secret it is encrypted: a random 16-byte IV, then
 * AES-256-CBC with the SHA-256 of the secret as key and PKCS#7 padding. This keeps out
 * hosts without the secret, but is not a signature: it does not identify which holder of
 * the secret sent it. The format has no leave message.
 */
public final class LibclusterFormat implements AnnouncementFormat {

	private final List<Secret> secrets;

	private final int cacheSize;

	/**
	 * Create a format.
	 * @param secrets the accepted secrets, of which the first encrypts; empty for none
	 * @param cacheSize how many announcements a decoder caches to avoid decoding them
	 * again, at least 1
	 */
	public LibclusterFormat(List<Secret> secrets, int cacheSize) {
		this.secrets = List.copyOf(secrets);
		this.cacheSize = cacheSize;
	}

	@Override
	public byte[] announcement(NodeName node, int linkPort) {
		byte[] heartbeat = NodeTerm.heartbeat(node);
		return this.secrets.isEmpty() ? heartbeat : new HeartbeatCipher(this.secrets.get(0)).encrypt(heartbeat);
	}

	@Override
	public byte @Nullable [] leave(NodeName node, long epochMillis) {
		return null;
	}

	@Override
	public AnnouncementDecoder newDecoder() {
		// A node's encrypted announcements differ each time, so they cannot be cached
		LibclusterDecoder decoder = new LibclusterDecoder(this.secrets);
		return this.secrets.isEmpty() ? new CachingDecoder(decoder, this.cacheSize) : decoder;
	}

}
