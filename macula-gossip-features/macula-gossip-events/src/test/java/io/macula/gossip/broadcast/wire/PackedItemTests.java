package io.macula.gossip.broadcast.wire;

import java.util.Arrays;
import java.util.Map;

import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.etf.BinaryTerm;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link PackedItem}.
 */
class PackedItemTests {

	private final Item item = new Item("größe", new byte[] { 1, 2 }, Map.of("traceparent", "00-ab", "empty", ""));

	@Test
	void unpackedItemShouldEqualTheOriginalItem() {
		assertThat(PackedItem.unpack(PackedItem.of(this.item).binary())).usingRecursiveComparison()
			.isEqualTo(this.item);
	}

	@Test
	void whenItemIsTruncatedBeforeItsPayloadShouldFailToUnpack() {
		byte[] bytes = PackedItem.of(this.item).binary().bytes();
		for (int length = 0; length < bytes.length - this.item.payload().length; length++) {
			BinaryTerm cut = BinaryTerm.wrap(Arrays.copyOf(bytes, length));
			assertThatIllegalArgumentException().isThrownBy(() -> PackedItem.unpack(cut))
				.withMessage("an event is truncated");
		}
	}

	@Test
	void whenALengthFieldIsNegativeOrHugeShouldFailToUnpack() {
		for (byte first : new byte[] { -1, 127 }) {
			BinaryTerm binary = BinaryTerm.wrap(new byte[] { 0, 0, 0, 0, first, -1, -1, -1, 1 });
			assertThatIllegalArgumentException().isThrownBy(() -> PackedItem.unpack(binary));
		}
	}

}
