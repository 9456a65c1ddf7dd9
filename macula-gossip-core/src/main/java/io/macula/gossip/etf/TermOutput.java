package io.macula.gossip.etf;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A buffer of bytes that grows. Numbers go in with the most significant byte first.
 */
final class TermOutput {

	private static final int FIRST_CAPACITY = 256;

	private static final byte[] NONE = new byte[0];

	private byte[] bytes = NONE;

	private int size;

	int size() {
		return this.size;
	}

	void truncate(int newSize) {
		this.size = newSize;
	}

	byte[] toByteArray() {
		return Arrays.copyOf(this.bytes, this.size);
	}

	/**
	 * Return what was written without copying it if it fills the buffer, and begin anew.
	 */
	byte[] take() {
		byte[] taken = (this.size == this.bytes.length) ? this.bytes : toByteArray();
		this.bytes = NONE;
		this.size = 0;
		return taken;
	}

	ByteBuffer asBuffer() {
		return ByteBuffer.wrap(this.bytes, 0, this.size).slice().asReadOnlyBuffer();
	}

	void writeByte(int value) {
		grow(1);
		this.bytes[this.size++] = (byte) value;
	}

	void writeShort(int value) {
		writeNumber(value, Short.BYTES);
	}

	void writeInt(long value) {
		writeNumber(value, Integer.BYTES);
	}

	void writeLong(long value) {
		writeNumber(value, Long.BYTES);
	}

	private void writeNumber(long value, int length) {
		grow(length);
		for (int shift = (length - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
			this.bytes[this.size++] = (byte) (value >> shift);
		}
	}

	void writeBytes(byte[] value) {
		writeBytes(value, 0, value.length);
	}

	void writeBytes(byte[] value, int offset, int length) {
		grow(length);
		System.arraycopy(value, offset, this.bytes, this.size, length);
		this.size += length;
	}

	void writeSize(int smallTag, int largeTag, int value) {
		boolean small = value <= 0xFF;
		writeByte(small ? smallTag : largeTag);
		writeNumber(value, small ? 1 : Integer.BYTES);
	}

	void grow(int needed) {
		if (needed > this.bytes.length - this.size) {
			int least = Math.addExact(this.size, needed);
			// What is larger than all before it is most often the last
			int spare = (needed > this.size) ? FIRST_CAPACITY
					: (int) Math.min(2L * this.bytes.length, Integer.MAX_VALUE - 8);
			this.bytes = Arrays.copyOf(this.bytes, Math.max(least, spare));
		}
	}

}
