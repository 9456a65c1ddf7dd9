package io.macula.gossip.cache;

import io.macula.gossip.support.MissingHints;
import io.macula.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the warnings about missing hints, in a JVM that Spring takes for a native image.
 */
class NativeImageAdviceTests {

	@Test
	void adviceShouldNameTheHintAndAHintedClassShouldCauseNoWarning() {
		String output = ChildProcess
			.run(ChildProcess.java("-Dorg.graalvm.nativeimage.imagecode=runtime", Program.class.getName()))
			.output();
		assertThat(output).containsPattern("key needs a hint.*@RegisterReflectionForBinding")
			.doesNotContain("equals", "Hinted");
	}

	public static final class Program {

		public static void main(String[] arguments) {
			System.out.println(KeyPattern.ADVICE);
			MissingHints.check(new Hinted());
		}

	}

	record Hinted() {
	}

}
