package io.macula.gossip.test;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.leader.Leadership;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for the advice that is logged when a test slice lacks one of the starter's beans.
 */
@ExtendWith(OutputCaptureExtension.class)
class SliceAdviceTests {

	@ParameterizedTest
	@ValueSource(classes = { NeedsService.class, NeedsLeadership.class })
	void whenASliceLacksABeanShouldSuggestTestGossipOrMockitoBean(Class<?> test, CapturedOutput output) {
		assertThatException().isThrownBy(() -> new TestContextManager(test).getTestContext().getApplicationContext());
		assertThat(output).contains("a test slice does not load the starter", "@AutoConfigureTestGossip",
				"@MockitoBean");
		assertThat(output.getAll().contains("and set macula.gossip.leader.enabled=true"))
			.isEqualTo(test == NeedsLeadership.class);
	}

	@WebMvcTest
	@ContextConfiguration(classes = Members.class)
	static class NeedsService {

	}

	@JsonTest
	@ContextConfiguration(classes = Jobs.class)
	static class NeedsLeadership {

	}

	record Members(GossipClusterService cluster) {

	}

	record Jobs(Leadership leadership) {

	}

}
