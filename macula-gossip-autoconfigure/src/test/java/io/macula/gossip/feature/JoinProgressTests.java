package io.macula.gossip.feature;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.macula.gossip.testing.ThreadShortage;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JoinProgress}.
 */
class JoinProgressTests {

	@Test
	void whenTheThreadOfALaterPollCannotStartShouldFailTheFuture() {
		ThreadShortage shortage = new ThreadShortage();
		CompletableFuture<Boolean> joined = JoinProgress.when(() -> false, (poll, nanos) -> shortage.newThread(() -> {
			shortage.begin();
			poll.run();
		}).start());
		assertThat(joined).failsWithin(Duration.ofSeconds(30))
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(OutOfMemoryError.class);
	}

}
