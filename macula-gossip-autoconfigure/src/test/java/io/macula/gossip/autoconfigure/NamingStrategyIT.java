package io.macula.gossip.autoconfigure;

import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.json.jackson3.JacksonMessageConverter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.PropertyNamingStrategy;
import tools.jackson.databind.cfg.PackageVersion;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.function.SingletonSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests that applications with different Jackson property naming strategies can read each
 * other's JSON. Covers Jackson 2 and 3.
 */
class NamingStrategyIT {

	static Stream<GossipMessageConverter> converters() throws IllegalAccessException {
		List<GossipMessageConverter> converters = new ArrayList<>();
		for (Field strategy : PropertyNamingStrategies.class.getFields()) {
			JsonMapper mapper = JsonMapper.builder()
				.propertyNamingStrategy((PropertyNamingStrategy) strategy.get(null))
				.build();
			converters.add(JacksonMessageConverter.of(() -> mapper));
		}
		converters.add(io.macula.gossip.json.jackson2.JacksonMessageConverter.of(() -> null));
		converters.add(io.macula.gossip.json.jackson2.JacksonMessageConverter
			.of(SingletonSupplier.of(() -> new com.fasterxml.jackson.databind.ObjectMapper()
				.setPropertyNamingStrategy(com.fasterxml.jackson.databind.PropertyNamingStrategies.SNAKE_CASE))));
		return converters.stream();
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenSenderUsesADifferentNamingStrategyShouldReadEveryField(GossipMessageConverter receiver) throws Exception {
		Order order = new Order("o-1", "u", "n", "x", List.of(new Line(995)));
		Customer customer = new Customer();
		customer.setFirstName("Ada");
		converters().forEach((sender) -> {
			assertThat(receiver.read(sender.write(order), Order.class)).isEqualTo(order);
			assertThat(receiver.readLeniently(sender.write(customer), Customer.class))
				.hasFieldOrPropertyWithValue("firstName", "Ada");
		});
	}

	@ParameterizedTest
	@MethodSource("converters")
	void converterShouldThrowWhenNoJsonFieldMatchesTheTargetType(GossipMessageConverter converter) {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> converter.readLeniently(json("{'other':{'unitPrice':1},'more':2}"), Line.class))
			.withMessageContaining(Line.class.getName());
		assertThat(converter.readLeniently(json("{'other':[1],'unitPrice':2}"), Line.class)).isEqualTo(new Line(2));
		assertThat(converter.readLeniently(json("{}"), Line.class)).isEqualTo(new Line(0));
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenTypeUsesJsonAnySetterOrJsonUnwrappedShouldAcceptUndeclaredFields(GossipMessageConverter converter) {
		assertThat(((Open) converter.read(json("{'other':1}"), Open.class)).rest).containsKey("other");
		assumeThat(PackageVersion.VERSION.getMinorVersion())
			.as("Jackson is 3.1 or later, which @JsonUnwrapped requires (see docs/messages.md)")
			.isPositive();
		assertThat(((Wrapper) converter.read(json("{'firstName':'Ada'}"), Wrapper.class)).customer).isNotNull();
	}

	private static byte[] json(String text) {
		return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
	}

	record Order(String orderId, String imageURLPath, String line2Text, @JsonProperty("fixed") String ownName,
			List<Line> orderLines) {
	}

	record Line(int unitPrice) {
	}

	static class Customer {

		private String firstName;

		@JsonProperty
		String getFirstName() {
			return this.firstName;
		}

		@JsonProperty
		void setFirstName(String firstName) {
			this.firstName = firstName;
		}

	}

	static class Open {

		@JsonProperty
		private String name;

		@JsonAnySetter
		private final Map<String, Object> rest = new HashMap<>();

	}

	static class Wrapper {

		@JsonUnwrapped
		private Customer customer;

	}

}
