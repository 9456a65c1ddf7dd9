package io.macula.gossip.distribution.frame;

import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Identifiers}.
 */
class IdentifiersTests {

	@Test
	void referencesShouldBeUniqueEvenAcrossNodesWithSameName() {
		assertThat(Stream.generate(() -> new Identifiers(NodeName.of("a@host"), 1))
			.limit(2)
			.flatMap((identifiers) -> Stream.generate(identifiers::reference).limit(1000))
			.distinct()).hasSize(2000);
	}

}
