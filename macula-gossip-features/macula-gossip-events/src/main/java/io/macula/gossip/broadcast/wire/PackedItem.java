package io.macula.gossip.broadcast.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.etf.BinaryTerm;

import org.springframework.util.Assert;

/**
 * An {@link Item} that is encoded once for all its destinations. The binary holds the
 * number of headers, the name, each header's key and value, and then the payload. The
 * number has four bytes, and each text is UTF-8 after a four-byte length.
 *
 * @param binary the encoded item
 * @param size what it costs in a queue, in bytes
 */
public record PackedItem(BinaryTerm binary, int size) {

	private static final int MAX_HEADERS = 1024;

	public static PackedItem of(Item item) {
		List<byte[]> texts = new ArrayList<>(1 + 2 * item.headers().size());
		texts.add(item.name().getBytes(StandardCharsets.UTF_8));
		item.headers().forEach((key, value) -> {
			texts.add(key.getBytes(StandardCharsets.UTF_8));
			texts.add(value.getBytes(StandardCharsets.UTF_8));
		});
		int length = Integer.BYTES + item.payload().length;
		for (byte[] text : texts) {
			length += Integer.BYTES + text.length;
		}
		ByteBuffer buffer = ByteBuffer.allocate(length).putInt(item.headers().size());
		texts.forEach((text) -> buffer.putInt(text.length).put(text));
		return new PackedItem(BinaryTerm.wrap(buffer.put(item.payload()).array()), item.size());
	}

	/**
	 * Decode an item.
	 * @throws IllegalArgumentException if the binary is malformed
	 */
	static Item unpack(BinaryTerm binary) {
		ByteBuffer buffer = binary.asBuffer();
		int count = length(buffer);
		Assert.isTrue(count <= MAX_HEADERS, "an event has too many headers");
		String name = text(buffer);
		Map<String, String> headers = (count > 0) ? new HashMap<>() : Map.of();
		for (int i = 0; i < count; i++) {
			headers.put(text(buffer), text(buffer));
		}
		return new Item(name, bytes(buffer, buffer.remaining()), headers);
	}

	private static String text(ByteBuffer buffer) {
		return new String(bytes(buffer, length(buffer)), StandardCharsets.UTF_8);
	}

	private static int length(ByteBuffer buffer) {
		int length = (buffer.remaining() >= Integer.BYTES) ? buffer.getInt() : -1;
		Assert.isTrue(length >= 0 && length <= buffer.remaining(), "an event is truncated");
		return length;
	}

	private static byte[] bytes(ByteBuffer buffer, int length) {
		byte[] bytes = new byte[length];
		buffer.get(bytes);
		return bytes;
	}

}
