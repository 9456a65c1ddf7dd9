package io.macula.gossip.support;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import org.junit.jupiter.api.Test;

import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

class MethodAnnotationsTests {

	@Test
	void whenAnAnnotationIsComposedAndInheritedShouldFindOnlyIt() {
		assertThat(MethodAnnotations.isPresent(Child.class, EventListener.class)).isTrue();
		assertThat(MethodAnnotations.isPresent(Child.class, Test.class)).isFalse();
		assertThat(MethodAnnotations.isPresent(getClass(), EventListener.class)).isFalse();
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

}
