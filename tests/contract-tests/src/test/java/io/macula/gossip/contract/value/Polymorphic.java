package io.macula.gossip.contract.value;

import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.macula.gossip.event.ClusterEvent;
import lombok.AllArgsConstructor;
import lombok.Getter;
import lombok.NoArgsConstructor;

/**
 * Sample values of sealed and polymorphic types.
 */
public final class Polymorphic {

	private Polymorphic() {
	}

	static void addTo(List<Sample> samples) {
		samples.add(Sample.of(new Cat(9)));
		samples.add(Sample.of(new Paid("a", new Card("1"))));
		samples.add(Sample.of(new PaidInParts(Map.of("a", List.of(new Card("1"))))));
		samples.add(Sample.of(new Adopted(new Dog("Rex"))));
		samples.add(Sample.of(new Shelter(List.of(new Cat(9), new Dog("Rex")))));
		samples.add(Sample.of(new TypedProperty(new Card("1"))));
		samples.add(Sample.of(new BoundedGeneric(new Bounded<>(new Card("1")))));
		samples.add(Sample.of(new Drawing(new Circle(2))));
		samples.add(new Sample(new UndeclaredSubclass(new Beans.Subclass()), new UndeclaredSubclass(new Beans.Plain()),
				"It arrives as the declared class"));
	}

	public sealed interface Pay permits Card {

	}

	public record Card(String number) implements Pay {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes({ @JsonSubTypes.Type(Cat.class), @JsonSubTypes.Type(Dog.class) })
	public sealed interface Pet permits Cat, Dog {

	}

	@ClusterEvent("Cat")
	public record Cat(int lives) implements Pet {
	}

	public record Dog(String name) implements Pet {
	}

	@ClusterEvent("Paid")
	public record Paid(String order, Pay pay) {
	}

	@ClusterEvent("PaidInParts")
	public record PaidInParts(Map<String, List<Pay>> parts) {
	}

	@ClusterEvent("Adopted")
	public record Adopted(Pet pet) {
	}

	@ClusterEvent("Shelter")
	public record Shelter(List<Pet> pets) {
	}

	@ClusterEvent("TypedProperty")
	public record TypedProperty(
			@JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes(@JsonSubTypes.Type(Card.class)) Pay pay) {
	}

	public record Bounded<T extends Pay>(T pay) {
	}

	@ClusterEvent("BoundedGeneric")
	public record BoundedGeneric(Bounded<Card> card) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(Circle.class))
	public static class Shape {

		private int cachedArea;

	}

	@Getter
	@NoArgsConstructor
	@AllArgsConstructor
	public static class Circle extends Shape {

		private int radius;

	}

	@ClusterEvent("Drawing")
	public record Drawing(Shape shape) {
	}

	@ClusterEvent("UndeclaredSubclass")
	public record UndeclaredSubclass(Beans.Plain plain) {
	}

}
