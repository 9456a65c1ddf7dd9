package io.macula.gossip.contract.value;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.macula.gossip.event.ClusterEvent;
import lombok.AccessLevel;
import lombok.AllArgsConstructor;
import lombok.Builder;
import lombok.Data;
import lombok.Getter;
import lombok.NoArgsConstructor;
import lombok.Singular;
import lombok.Value;
import lombok.experimental.Accessors;
import lombok.experimental.SuperBuilder;
import lombok.extern.jackson.Jacksonized;

/**
 * Sample values that are JavaBeans or use common Lombok annotations.
 */
public final class Beans {

	private Beans() {
	}

	static void addTo(List<Sample> samples) {
		samples.add(Sample.of(new Plain(), (value) -> value.setText("a")));
		samples.add(Sample.of(new Subclass(), (value) -> {
			value.setText("a");
			value.count = 1;
		}));
		samples.add(Sample.of(new PublicFields(), (value) -> value.count = 1));
		samples.add(Sample.of(new NoGetters(), (value) -> value.text = "confidential"));
		samples.add(Sample.of(new NoSetters(), (value) -> value.text = "a"));
		samples.add(new Sample(new OneGetterMissing("a", "b"), new OneGetterMissing("a", null), "It does not travel"));
		samples.add(new Sample(new HiddenField("a", "b"), new HiddenField("a", null), "It does not travel"));
		samples.add(Sample.of(new Mutable(), (value) -> value.setPaid(true)));
		samples.add(Sample.of(new BothConstructors("a", true)));
		samples.add(Sample.of(new AllArguments("a", 1)));
		samples.add(Sample.of(new Immutable("a", 1)));
		samples.add(Sample.of(new IsPaid("confidential", true)));
		samples.add(Sample.of(new NamedIsPaid("a", true)));
		samples.add(Sample.of(new NestedIsPaid(List.of(new IsPaid("confidential", true)))));
		samples.add(Sample.of(new OnlyBuilder("confidential", 1)));
		samples.add(Sample.of(new BuilderAndConstructors("a", 1)));
		samples.add(Sample.of(new JacksonizedBuilder("a", List.of("b"))));
		samples.add(Sample.of(new SuperBuilt(), (value) -> value.setText("a")));
		samples.add(Sample.of(new Chained(), (value) -> value.setText("a")));
		samples.add(Sample.of(new Fluent(), (value) -> value.text("a")));
		samples.add(Sample.of(new Forced("a", 1)));
		samples.add(Sample.of(new GenericSubclass(), (value) -> value.setContent(new Records.Text("a"))));
	}

	@ClusterEvent("Plain")
	public static class Plain {

		private String text;

		public String getText() {
			return this.text;
		}

		public void setText(String text) {
			this.text = text;
		}

	}

	@ClusterEvent("Subclass")
	public static class Subclass extends Plain {

		public int count;

	}

	@ClusterEvent("PublicFields")
	public static class PublicFields {

		public long count;

	}

	@ClusterEvent("NoGetters")
	public static class NoGetters {

		private String text;

	}

	@ClusterEvent("NoSetters")
	@Getter
	public static class NoSetters {

		private String text;

	}

	@ClusterEvent("OneGetterMissing")
	@NoArgsConstructor
	@AllArgsConstructor
	public static class OneGetterMissing {

		@Getter
		private String text;

		private String note;

	}

	@ClusterEvent("HiddenField")
	@NoArgsConstructor
	@AllArgsConstructor(access = AccessLevel.PRIVATE)
	public static class HiddenField {

		@Getter
		private String text;

		private String note;

	}

	@ClusterEvent("Mutable")
	@Data
	public static class Mutable {

		private boolean isPaid;

	}

	@ClusterEvent("BothConstructors")
	@Data
	@NoArgsConstructor
	@AllArgsConstructor
	public static class BothConstructors {

		private String text;

		private boolean isPaid;

	}

	@ClusterEvent("AllArguments")
	@Data
	@AllArgsConstructor
	public static class AllArguments {

		private String text;

		private int count;

	}

	@ClusterEvent("Immutable")
	@Value
	public static class Immutable {

		String text;

		int count;

	}

	@ClusterEvent("IsPaid")
	@Value
	public static class IsPaid {

		String text;

		boolean isPaid;

	}

	@ClusterEvent("NamedIsPaid")
	@Value
	public static class NamedIsPaid {

		String text;

		@JsonProperty("isPaid")
		boolean isPaid;

	}

	@ClusterEvent("NestedIsPaid")
	public record NestedIsPaid(List<IsPaid> invoices) {
	}

	@ClusterEvent("OnlyBuilder")
	@Data
	@Builder
	public static class OnlyBuilder {

		private String text;

		private int count;

	}

	@ClusterEvent("BuilderAndConstructors")
	@Data
	@Builder
	@NoArgsConstructor
	@AllArgsConstructor
	public static class BuilderAndConstructors {

		private String text;

		@Builder.Default
		private int count = 5;

	}

	@ClusterEvent("JacksonizedBuilder")
	@Value
	@Builder
	@Jacksonized
	public static class JacksonizedBuilder {

		String text;

		@Singular
		List<String> lines;

	}

	@ClusterEvent("SuperBuilt")
	@Data
	@SuperBuilder
	@NoArgsConstructor
	public static class SuperBuilt {

		private String text;

	}

	@ClusterEvent("Chained")
	@Data
	@Accessors(chain = true)
	public static class Chained {

		private String text;

	}

	@ClusterEvent("Fluent")
	@Data
	@Accessors(fluent = true)
	public static class Fluent {

		private String text;

	}

	@ClusterEvent("Forced")
	@Value
	@NoArgsConstructor(force = true)
	@AllArgsConstructor
	public static class Forced {

		String text;

		int count;

	}

	@Data
	public static class Envelope<T> {

		private T content;

	}

	@ClusterEvent("GenericSubclass")
	public static class GenericSubclass extends Envelope<Records.Text> {

	}

}
