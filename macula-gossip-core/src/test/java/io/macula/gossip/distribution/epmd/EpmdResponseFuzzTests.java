package io.macula.gossip.distribution.epmd;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.testing.ParserCost;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for the response parsing of {@link EpmdClient}. Every response must yield a
 * valid result or an {@link EpmdException} with a readable message.
 */
class EpmdResponseFuzzTests {

	private static final ParserCost COST = new ParserCost(EpmdResponseFuzzTests.class, 64);

	/**
	 * Raises the parser's allocation limit for each line of EPMD's list of node names.
	 * The limit is based on the input length, and each line counts as this many extra
	 * input bytes. Even a short line can allocate a lot, for example an exception for an
	 * invalid port. The Jazzer fuzzer also allocates memory for each string comparison.
	 */
	private static final int LINE_COST = 128;

	private static final String NAME = "orders";

	private static final EpmdNode SELF = new EpmdNode(NAME, 4711, false);

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyResponseShouldParseOrFailWithMessage(byte[] bytes) {
		COST.of(bytes, 0, () -> {
			lookUp(bytes);
			register(bytes);
		});
		long lines = IntStream.range(0, bytes.length).filter((i) -> bytes[i] == '\n').count();
		COST.of(bytes, lines * LINE_COST, () -> {
			lookUp(bytes);
			register(bytes);
			names(bytes);
		});
		lookUp(bytes).ifPresent((node) -> {
			assertThat(node.name()).isEqualTo(NAME);
			assertThat(bytes).hasSizeGreaterThanOrEqualTo(2 + 10 + NAME.length() + 2);
		});
	}

	private static Optional<EpmdNode> lookUp(byte[] bytes) {
		try {
			return EpmdClient.lookUp(NAME, exchange(bytes));
		}
		catch (EpmdException ex) {
			assertRefusal(ex);
			return Optional.empty();
		}
	}

	private static void names(byte[] bytes) {
		try {
			EpmdClient.names(exchange(bytes)).forEach((name, port) -> {
				assertThat(name).isNotEmpty().doesNotContain("\n");
				assertThat(port).isBetween(1, 65535);
			});
		}
		catch (EpmdException ex) {
			assertRefusal(ex);
		}
	}

	private static void register(byte[] bytes) {
		try {
			long creation = EpmdClient.register(SELF, exchange(bytes)).creation();
			assertThat(creation).isBetween(0L, 0xFFFFFFFFL);
		}
		catch (EpmdException ex) {
			assertRefusal(ex);
		}
	}

	private static void assertRefusal(EpmdException ex) {
		assertThat(ex.getReason()).isNotEqualTo(EpmdException.Reason.TIMED_OUT);
		assertThat(ex).hasMessageMatching("(?s).{10,1000}");
	}

	private static EpmdExchange exchange(byte[] response) {
		InputStream input = new ByteArrayInputStream(response);
		return new EpmdExchange("host:4369", new Socket() {

			@Override
			public InputStream getInputStream() {
				return input;
			}

			@Override
			public OutputStream getOutputStream() {
				return OutputStream.nullOutputStream();
			}

			@Override
			public void setSoTimeout(int timeout) {
			}

		}, Duration.ofHours(1));
	}

}
