package io.macula.gossip.contract.settings;

import java.util.stream.Stream;

import io.macula.gossip.contract.Warnings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an application's test that loads only some of its beans. The beans that it leaves
 * out are no reason for a warning.
 */
@ExtendWith(OutputCaptureExtension.class)
class PartialTestContractIT {

	@ParameterizedTest
	@ValueSource(strings = { "prices", "*" })
	void whenTheTestHasNoCacheManagerShouldNotWarn(String names, CapturedOutput output) throws Exception {
		TestContexts.load(Partial.class, Stream.of("macula.gossip.cache.names=" + names),
				(context) -> assertThat(context.getBeanNamesForType(CacheManager.class)).isEmpty());
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void whenTheTestHasACacheManagerShouldWarnAboutAWrongName(CapturedOutput output) throws Exception {
		TestContexts.load(TestContexts.Plain.class,
				Stream.of("macula.gossip.cache.names=price", "spring.cache.cache-names=prices"),
				(context) -> assertThat(Warnings.in(output)).singleElement()
					.asString()
					.contains("Did you mean 'prices'"));
	}

	@EnableAutoConfiguration
	static class WithoutCaching {

	}

	@SpringBootTest(classes = WithoutCaching.class)
	@ContextConfiguration(initializers = TestContexts.Settings.class)
	static class Partial {

	}

}
