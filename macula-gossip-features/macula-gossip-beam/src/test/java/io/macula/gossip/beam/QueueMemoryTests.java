package io.macula.gossip.beam;

import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class QueueMemoryTests {

	@Test
	void blockedListenersShouldNotUseUpAllQueueMemory() {
		long heap = 128 * 1024 * 1024;
		QueueMemory memory = new QueueMemory(heap);
		long[] queued = new long[20];
		for (int i = 0; i < 200_000; i++) {
			queued[i % 20] += memory.reserve(queued[i % 20], 1000) ? 1000 : 0;
		}
		assertThat(LongStream.of(queued).sum()).isBetween(heap / 7, heap / 6);
		assertThat(memory.reserve(0, 100_000)).isTrue();
	}

}
