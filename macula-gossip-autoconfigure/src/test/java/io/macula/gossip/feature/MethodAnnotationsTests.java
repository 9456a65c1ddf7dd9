package io.macula.gossip.feature;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import org.junit.jupiter.api.Test;
import org.mockito.MockedStatic;

import org.springframework.context.event.EventListener;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mockStatic;

/**
 * Tests for {@link MethodAnnotations}.
 */
class MethodAnnotationsTests {

	@Test
	void shouldFindAMetaAnnotationOnAnInheritedMethod() {
		assertThat(MethodAnnotations.isPresent(Child.class, EventListener.class)).isTrue();
		assertThat(MethodAnnotations.isPresent(Child.class, Test.class)).isFalse();
		assertThat(MethodAnnotations.isPresent(getClass(), EventListener.class)).isFalse();
	}

	@Test
	void whenOneSupertypeCannotBeIntrospectedShouldStillSearchTheOthers() {
		try (MockedStatic<ReflectionUtils> reflection = mockStatic(ReflectionUtils.class, (call) -> {
			Assert.state(call.getArgument(0) != Unloadable.class, "Failed to introspect");
			return call.callRealMethod();
		})) {
			assertThat(MethodAnnotations.isPresent(PartlyLoadable.class, EventListener.class)).isTrue();
		}
	}

	@EventListener
	@Retention(RetentionPolicy.RUNTIME)
	@interface PriceListener {

	}

	interface Prices {

		@PriceListener
		int price();

	}

	abstract static class Parent implements Prices {

	}

	abstract static class Child extends Parent {

	}

	interface Unloadable {

	}

	interface PartlyLoadable extends Prices, Unloadable {

	}

}
