package io.macula.gossip.broadcast.channel;

import java.util.Map;

/**
 * One event or eviction, as a channel carries it. Its payload must not be modified.
 *
 * @param name the name of the event, or of the cache
 * @param payload its content; JSON on a channel that BEAM nodes use
 * @param headers context that travels with it, such as a trace's
 */
public record Item(String name, byte[] payload, Map<String, String> headers) {

	/**
	 * The largest payload, unless the maximum message size is smaller.
	 */
	public static final int MAX_PAYLOAD_BYTES = 1024 * 1024;

	/**
	 * Roughly what a queued item costs beside its content.
	 */
	private static final int OVERHEAD_BYTES = 160;

	public Item(String name, byte[] payload) {
		this(name, payload, Map.of());
	}

	public int size() {
		int size = OVERHEAD_BYTES + this.name.length() + this.payload.length;
		for (Map.Entry<String, String> header : this.headers.entrySet()) {
			size += OVERHEAD_BYTES + header.getKey().length() + header.getValue().length();
		}
		return size;
	}

}
