package io.macula.gossip.contract.value;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.springframework.util.ClassUtils;

/**
 * A sample value for {@link AbstractValueContract} to send.
 *
 * @param changed the expected value at the receiver, if the manual says that the value
 * changes in transit
 * @param manual the phrase in the manual that documents the change
 */
record Sample(Object value, Object changed, String manual) {

	static List<Sample> all() {
		List<Sample> samples = new ArrayList<>();
		Records.addTo(samples);
		JdkValues.addTo(samples);
		EnumValues.addTo(samples);
		Beans.addTo(samples);
		FinalFields.addTo(samples);
		Polymorphic.addTo(samples);
		Annotated.addTo(samples);
		return samples;
	}

	static Sample of(Object value) {
		return new Sample(value, null, null);
	}

	static <T> Sample of(T value, Consumer<T> fill) {
		fill.accept(value);
		return of(value);
	}

	String name() {
		return ClassUtils.getShortName(this.value.getClass());
	}

}
