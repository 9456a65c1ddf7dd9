package io.macula.gossip.autoconfigure.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.macula.gossip.autoconfigure.lifecycle.LookUps.LookUp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link LookUps}.
 */
@ExtendWith(OutputCaptureExtension.class)
class LookUpsTests {

	private static final BeansException CYCLE = new BeanCreationException("mapper", "Failed",
			new BeanCurrentlyInCreationException("configuration"));

	private static final BeansException FAILURE = new BeanCreationException("mapper", "Failed",
			new IllegalStateException("Timed out"));

	private static final String WARNING = "Failed to create the mapper early";

	private final LookUps lookUps = new LookUps("the mapper");

	private final List<String> attempts = new ArrayList<>();

	@Test
	void lookUpShouldRememberItsBeanEvenIfThereIsNone() {
		LookUp<String> lookUp = this.lookUps.add(() -> {
			this.attempts.add("none");
			return null;
		});
		assertThat(lookUp.isResolved()).isFalse();
		this.lookUps.tryAll(false);
		assertThat(lookUp.isResolved()).isTrue();
		assertThat(lookUp.get()).isNull();
		assertThat(this.attempts).containsExactly("none");
	}

	@Test
	void cycleShouldCountOnlyWhileItsBeanIsInCreation(CapturedOutput output) {
		LookUp<String> lookUp = this.lookUps.add(finder("first", CYCLE));
		assertThat(this.lookUps.hasCycle((bean) -> true)).as("before an attempt").isFalse();
		assertThat(lookUp.tryToResolve(false)).isFalse();
		assertThat(this.lookUps.hasCycle("configuration"::equals)).isTrue();
		assertThat(this.lookUps.hasCycle("mapper"::equals)).isFalse();
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void cycleShouldEndWhenAFirstUseResolvesItsLookUp() {
		LookUp<String> lookUp = this.lookUps.add(finder("first", CYCLE));
		this.lookUps.tryAll(false);
		assertThat(lookUp.get()).isEqualTo("first");
		assertThat(this.lookUps.hasCycle((bean) -> true)).isFalse();
	}

	@Test
	void tryAllShouldStopAtACycleAndResumeThereLater() {
		this.lookUps.add(finder("first", CYCLE));
		this.lookUps.add(finder("second"));
		this.lookUps.tryAll(false);
		assertThat(this.attempts).containsExactly("first");
		this.lookUps.tryAll(false);
		assertThat(this.attempts).containsExactly("first", "first", "second");
	}

	@Test
	void tryAllShouldNotRepeatALookUpThatHasMetACycleInsideAnother() {
		this.lookUps.add(() -> this.lookUps.add(finder("inner", CYCLE)).tryToResolve(false));
		this.lookUps.tryAll(false);
		assertThat(this.attempts).containsExactly("inner");
	}

	@Test
	void otherFailureShouldBeThrownUnlessTheCallerIsTolerant(CapturedOutput output) {
		LookUp<String> lookUp = this.lookUps.add(finder("first", FAILURE, FAILURE, FAILURE));
		assertThatException().isThrownBy(() -> this.lookUps.tryAll(false)).isSameAs(FAILURE);
		assertThat(output).doesNotContain(WARNING);
		this.lookUps.tryAll(true);
		this.lookUps.tryAll(true);
		assertThat(output).containsOnlyOnce(WARNING).contains("Timed out");
		assertThat(this.lookUps.hasCycle((bean) -> true)).isFalse();
		assertThat(lookUp.get()).isEqualTo("first");
	}

	@Test
	void resolveAllShouldIncludeAddedLookUpsAndTolerateNoCycle() {
		this.lookUps.add(() -> this.lookUps.add(finder("added", CYCLE)));
		assertThatException().isThrownBy(this.lookUps::resolveAll).isSameAs(CYCLE);
	}

	/**
	 * Return a finder that throws the failures in turn, and then returns its name.
	 */
	private Supplier<String> finder(String name, BeansException... failures) {
		List<BeansException> remaining = new ArrayList<>(List.of(failures));
		return () -> {
			this.attempts.add(name);
			if (!remaining.isEmpty()) {
				throw remaining.remove(0);
			}
			return name;
		};
	}

}
