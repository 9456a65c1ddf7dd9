package io.macula.gossip.json;

import java.lang.reflect.Field;
import java.util.UUID;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests that {@link FinalField} writes a field only if the value changes. The tests
 * detect a write by using a record's field, because writing such a field throws an
 * exception.
 */
class FinalFieldTests {

	@Test
	void finalFieldShouldNotBeWrittenWhenItsValueIsUnchanged() throws NoSuchFieldException {
		FinalField field = field();
		assertThatNoException().isThrownBy(() -> {
			field.set(new Order(new UUID(1, 2)), new UUID(1, 2));
			field.set(new Order(null), null);
		});
	}

	@Test
	void setShouldThrowIfTheJvmForbidsWritingTheField() throws NoSuchFieldException {
		FinalField field = field();
		assertThatIllegalStateException().isThrownBy(() -> field.set(new Order(null), new UUID(1, 2)));
	}

	private static FinalField field() throws NoSuchFieldException {
		Field field = Order.class.getDeclaredField("id");
		field.setAccessible(true);
		return new FinalField(field, null, String::valueOf, UUID::fromString);
	}

	record Order(UUID id) {
	}

}
