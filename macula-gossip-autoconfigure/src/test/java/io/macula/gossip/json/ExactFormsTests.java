package io.macula.gossip.json;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the features which {@link ExactForms} knows by name exist in Jackson.
 */
class ExactFormsTests {

	@Test
	void eachFeatureShouldExistInJackson3() {
		assertThat(missingFrom(SerializationFeature.values(), DateTimeFeature.values(), EnumFeature.values()))
			.isEmpty();
	}

	@Test
	void eachFeatureShouldExistInJackson2UnlessOnlyJackson3NeedsIt() {
		assertThat(missingFrom(com.fasterxml.jackson.databind.SerializationFeature.values(),
				com.fasterxml.jackson.databind.cfg.EnumFeature.values()))
			.containsExactlyInAnyOrder("ALWAYS_ALLOW_.*", "ONE_BASED_MONTHS", "NORMALIZE_DESERIALIZED_ZONE_ID",
					"ADJUST_DATES_TO_CONTEXT_TIME_ZONE");
	}

	private static List<String> missingFrom(Enum<?>[]... features) {
		List<String> names = Stream.of(features).flatMap(Stream::of).map(Enum::name).toList();
		Object own = ReflectionTestUtils.getField(ExactForms.class, "OWN_FEATURES");
		Set<?> disabled = (Set<?>) ReflectionTestUtils.getField(ExactForms.class, "DISABLED_FEATURES");
		return Stream.concat(Stream.of(own.toString().split("\\|")), disabled.stream().map(Object::toString))
			.filter((pattern) -> names.stream().noneMatch((name) -> name.matches(pattern)))
			.toList();
	}

}
