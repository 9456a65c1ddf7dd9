package io.macula.gossip.distribution.epmd;

import java.nio.ByteBuffer;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.testing.ParserCost;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link EpmdRequestHandler}. Every request, local or remote, must be
 * answered or refused. A look-up of a registered name must return the data that was
 * registered.
 */
@ExtendWith(EpmdWarningsOff.class)
class EpmdRequestFuzzTests {

	private static final ParserCost COST = new ParserCost(EpmdRequestFuzzTests.class, 64);

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyRequestShouldBeAnsweredOrRefused(byte[] bytes) {
		if (bytes.length == 0 || bytes.length > EpmdProtocol.MAX_REQUEST_BYTES) {
			return;
		}
		COST.of(bytes, 0, () -> {
			new EpmdRequestHandler(registry()).handle(ByteBuffer.wrap(bytes), () -> true);
			new EpmdRequestHandler(registry()).handle(ByteBuffer.wrap(bytes), () -> false);
		});
		EpmdRegistry registry = registry();
		EpmdRequestHandler handler = new EpmdRequestHandler(registry);
		EpmdResponse remoteResponse = handler.handle(ByteBuffer.wrap(bytes), () -> false);
		assertThat(registered(remoteResponse)).isNull();
		String name = registered(handler.handle(ByteBuffer.wrap(bytes), () -> true));
		if (name != null) {
			byte[] request = EpmdProtocol.request(EpmdProtocol.PORT_PLEASE2_REQ, EpmdProtocol.encode(name));
			EpmdResponse found = handler.handle(ByteBuffer.wrap(request, 2, request.length - 2), () -> false);
			assertThat(found).isNotNull();
			assertThat(found.bytes().get(1)).isEqualTo(EpmdProtocol.OK);
			assertThat(found.bytes().slice(2, found.bytes().limit() - 2))
				.isEqualTo(ByteBuffer.wrap(bytes, 1, found.bytes().limit() - 2).slice());
			registry.unregister(name);
		}
	}

	private static EpmdRegistry registry() {
		return new EpmdRegistry(4369, 2, () -> 0xFFFFFFFEL);
	}

	private static @Nullable String registered(@Nullable EpmdResponse response) {
		return (response != null) ? response.registeredName() : null;
	}

}
