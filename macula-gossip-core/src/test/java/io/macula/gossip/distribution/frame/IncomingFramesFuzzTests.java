package io.macula.gossip.distribution.frame;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.testing.ParserCost;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link IncomingFrames}. Every stream, fragmented or not, must yield
 * messages within the size limit or fail with an {@link IOException}. All reserved memory
 * must be released afterwards.
 */
class IncomingFramesFuzzTests {

	private static final int MAX_BYTES = 1000;

	private static final ParserCost COST = new ParserCost(IncomingFramesFuzzTests.class, 64);

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyStreamShouldYieldMessagesOrCloseLink(byte[] bytes) throws Exception {
		COST.of(bytes, 0, () -> read(bytes, true, (message, reservation) -> {
		}));
		List<ByteBuffer> messages = messages(bytes, true);
		ByteArrayOutputStream whole = new ByteArrayOutputStream();
		DataOutputStream output = new DataOutputStream(whole);
		for (ByteBuffer message : messages) {
			assertThat(message.remaining()).isBetween(1, MAX_BYTES);
			output.writeInt(message.remaining());
			output.write(message.array());
		}
		assertThat(messages(whole.toByteArray(), false)).isEqualTo(messages);
	}

	private static List<ByteBuffer> messages(byte[] bytes, boolean inFragments) {
		List<ByteBuffer> messages = new ArrayList<>();
		read(bytes, inFragments, (message, reservation) -> {
			byte[] copy = new byte[message.remaining()];
			message.get(copy);
			messages.add(ByteBuffer.wrap(copy));
		});
		return messages;
	}

	private static void read(byte[] bytes, boolean inFragments, IncomingFrames.MessageConsumer consumer) {
		ByteBudget memory = new ByteBudget(1 << 30);
		try (IncomingFrames frames = new IncomingFrames(new ByteArrayInputStream(bytes), MAX_BYTES,
				Duration.ofMinutes(1), memory, (beginning, reason) -> {
				}, inFragments)) {
			while (true) {
				frames.next(() -> {
				}, consumer);
			}
		}
		catch (IOException ex) {
			// The input has ended or is invalid. In production, this exception would
			// close the link.
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
		assertThat(memory.held()).isZero();
	}

}
