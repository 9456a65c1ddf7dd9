package io.macula.gossip.contract.value;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.macula.gossip.event.ClusterEvent;
import lombok.Getter;

/**
 * Sample values that use Jackson's common annotations.
 */
public final class Annotated {

	private Annotated() {
	}

	static void addTo(List<Sample> samples) {
		samples.add(Sample.of(new Renamed("a", 1)));
		samples.add(new Sample(new Withheld("a", "b", "c", "d"), new Withheld("a", null, null, null),
				"It does not travel"));
		samples.add(Sample.of(new AllIgnored()));
		samples.add(Sample.of(new NullsOmitted("a", null)));
		samples.add(Sample.of(new DefaultsOmitted("a", 0)));
		samples.add(Sample.of(new Formatted(LocalDate.of(2026, 3, 1), 1)));
		samples.add(Sample.of(new ValueObjects(new Sku("a"), Map.of(new Sku("b"), 1))));
		samples.add(Sample.of(new Unwrapped(), (value) -> {
			value.inner.count = 1;
			value.count = 2;
		}));
		samples.add(Sample.of(new UnwrappedComponent(new Records.Text("a"), 1)));
		samples.add(Sample.of(new IgnoredInProperty(new Beans.BothConstructors(null, true))));
		samples.add(Sample.of(new ExternalType(new Polymorphic.Card("1"), "a")));
		samples.add(Sample.of(new AnyProperties(), (value) -> value.others.put("a", "b")));
		samples.add(Sample.of(new VisibleFields(), (value) -> value.text = "a"));
		samples.add(Sample.of(new OldName("a", null)));
		samples.add(Sample.of(new Cycle(), (value) -> value.next = value));
	}

	@ClusterEvent("Renamed")
	public record Renamed(@JsonProperty("order_no") String order, @JsonAlias("n") int count) {
	}

	@ClusterEvent("Withheld")
	@JsonIgnoreProperties("internal")
	public record Withheld(String text, @JsonIgnore String token, String internal,
			@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password) {
	}

	@ClusterEvent("AllIgnored")
	public static class AllIgnored {

		@JsonIgnore
		private String token;

	}

	@ClusterEvent("NullsOmitted")
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record NullsOmitted(String text, String note) {
	}

	@ClusterEvent("DefaultsOmitted")
	public record DefaultsOmitted(String text, @JsonInclude(JsonInclude.Include.NON_DEFAULT) int count) {
	}

	@ClusterEvent("Formatted")
	public record Formatted(@JsonFormat(pattern = "dd.MM.yyyy") LocalDate date,
			@JsonFormat(shape = JsonFormat.Shape.STRING) long id) {
	}

	public record Sku(@JsonValue String code) {
		@JsonCreator
		public static Sku of(String code) {
			return new Sku(code);
		}
	}

	@ClusterEvent("ValueObjects")
	public record ValueObjects(Sku sku, Map<Sku, Integer> stock) {
	}

	@ClusterEvent("Unwrapped")
	public static class Unwrapped {

		@JsonUnwrapped(prefix = "inner_")
		public Beans.PublicFields inner = new Beans.PublicFields();

		public long count;

	}

	@ClusterEvent("AnyProperties")
	public static class AnyProperties {

		@JsonAnyGetter
		@JsonAnySetter
		public Map<String, String> others = new HashMap<>();

	}

	@ClusterEvent("VisibleFields")
	@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
	public static class VisibleFields {

		private String text;

	}

	@ClusterEvent("OldName")
	@Getter
	public static class OldName {

		private final String text;

		@JsonCreator
		OldName(@JsonProperty("text") String text, @JsonProperty("name") String name) {
			this.text = (text != null) ? text : name;
		}

	}

	@ClusterEvent("Cycle")
	@JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
	public static class Cycle {

		public Cycle next;

	}

	@ClusterEvent("UnwrappedComponent")
	public record UnwrappedComponent(@JsonUnwrapped Records.Text inner, int count) {
	}

	@ClusterEvent("IgnoredInProperty")
	public record IgnoredInProperty(@JsonIgnoreProperties("text") Beans.BothConstructors inner) {
	}

	@ClusterEvent("ExternalType")
	public record ExternalType(
			@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.EXTERNAL_PROPERTY,
					property = "kind") @JsonSubTypes(@JsonSubTypes.Type(Polymorphic.Card.class)) Polymorphic.Pay pay,
			String order) {
	}

}
