package io.macula.gossip.distribution.frame;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FrameOutput}, mainly with frames that do not fit in its 8 KiB write
 * buffer.
 */
class FrameOutputTests {

	private final List<byte[]> arrays = new ArrayList<>();

	private final ByteArrayOutputStream written = new ByteArrayOutputStream() {

		@Override
		public synchronized void write(byte[] bytes, int offset, int length) {
			FrameOutputTests.this.arrays.add(bytes);
			super.write(bytes, offset, length);
		}

	};

	private final FrameOutput output = new FrameOutput(this.written);

	@Test
	void whenFrameSizesVaryShouldNotLeakBytesIntoNextFrame() throws Exception {
		ByteArrayOutputStream expected = new ByteArrayOutputStream();
		int[] sizes = { 20_000, 9_000, 3, 65_536, 200_000, ProgressTrackingOutput.CHUNK_BYTES - 4,
				ProgressTrackingOutput.CHUNK_BYTES - 3, 8_189 };
		for (int i = 0; i < sizes.length; i++) {
			byte[] frame = new byte[sizes[i]];
			Arrays.fill(frame, (byte) (i + 1));
			new DataOutputStream(expected).writeInt(frame.length);
			expected.write(frame);
			write(frame);
		}
		assertThat(this.written.toByteArray()).isEqualTo(expected.toByteArray());
	}

	@Test
	void shouldReuseBufferForConsecutiveFrames() throws Exception {
		write(new byte[65_536]);
		write(new byte[20_000]);
		assertThat(this.arrays).hasSize(2);
		assertThat(this.arrays.get(1)).isSameAs(this.arrays.get(0));
	}

	private void write(byte[] frame) throws Exception {
		this.output.write(new byte[0], frame, 0, frame.length);
		this.output.flush();
	}

}
