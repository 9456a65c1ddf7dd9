package io.macula.gossip.contract.injection;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.beam.GossipBeamAutoConfiguration;
import io.macula.gossip.autoconfigure.event.GossipEventAutoConfiguration;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.injection.InjectionContractTests.Price;
import io.macula.gossip.contract.injection.InjectionContractTests.Shop;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.json.Jackson2MessageConverter;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the starter's beans exist when the application needs the service before
 * Spring Boot binds properties, or defines the service itself.
 */
@ExtendWith(OutputCaptureExtension.class)
class WiringContractTests {

	private static final String WARNING = "The macula.gossip properties are ignored";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipBeamAutoConfiguration.class,
				GossipEventAutoConfiguration.class))
		.withBean(GossipMessageConverter.class, () -> new Jackson2MessageConverter(null))
		.withBean(GossipClusterBuilderCustomizer.class, () -> (builder) -> builder.standalone(true));

	@ParameterizedTest
	@CsvSource({ "macula.gossip.ttl=2, true", "macula.gossip.enabled=true, false",
			"spring.application.name=shop, false" })
	void serviceThatIsNeededBeforeBindingShouldStartAndWarnOfIgnoredProperties(String property, boolean warns,
			CapturedOutput output) {
		assertStarts(neededBeforeBinding().withPropertyValues(property));
		assertThat(output.getAll().contains(WARNING)).as("the warning").isEqualTo(warns);
	}

	@Test
	void serviceThatIsNeededBeforeBindingShouldNotWarnOfTheApplicationsOwnPropertiesBean(CapturedOutput output) {
		assertStarts(neededBeforeBinding().withPropertyValues("macula.gossip.ttl=2")
			.withBean("own", GossipProperties.class, GossipProperties::new, (bean) -> bean.setPrimary(true)));
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void serviceThatIsNeededAfterBindingShouldNotWarn(CapturedOutput output) {
		assertStarts(this.runner.withPropertyValues("macula.gossip.ttl=2"));
		assertThat(output).doesNotContain(WARNING);
	}

	@ParameterizedTest
	@ValueSource(classes = { GossipClusterService.class, ClusterEventPublisher.class, GossipMessageConverter.class })
	void beanThatIsNeededBeforeBindingShouldLeaveTheMapperItsProperties(Class<?> type) {
		try (Cluster cluster = Cluster.onLoopback()) {
			ApplicationContext context = cluster.start(Shop.class, (beans) -> {
				beans.registerBean(GossipClusterBuilderCustomizer.class, () -> (builder) -> builder.standalone(true));
				beans.registerBean(BeanFactoryPostProcessor.class, () -> (factory) -> factory.getBean(type));
			}, "spring.jackson.property-naming-strategy=UPPER_CAMEL_CASE");
			assertThat(context.getBean(GossipMessageConverter.class).write(new Price("book"))).asString()
				.isEqualTo("{\"Item\":\"book\"}");
		}
	}

	@Test
	void serviceFromAnotherAutoConfigurationShouldGetAPublisher() {
		this.runner.withConfiguration(AutoConfigurations.of(OwnService.class))
			.withPropertyValues("macula.gossip.enabled=false")
			.run((context) -> assertThat(context).hasSingleBean(ClusterEventPublisher.class));
	}

	private ApplicationContextRunner neededBeforeBinding() {
		return this.runner.withBean(BeanFactoryPostProcessor.class,
				() -> (beans) -> beans.getBean(GossipClusterService.class));
	}

	private static void assertStarts(ApplicationContextRunner application) {
		application.run((context) -> assertThat(context.getBean(GossipClusterService.class).isRunning()).isTrue());
	}

	@AutoConfiguration(after = GossipBeamAutoConfiguration.class, before = GossipEventAutoConfiguration.class)
	static class OwnService {

		@Bean
		ThreadPoolTaskScheduler ownScheduler() {
			return new ThreadPoolTaskScheduler();
		}

		@Bean
		GossipClusterService ownService(TaskScheduler ownScheduler) {
			return new GossipClusterBuilder(ownScheduler).standalone(true).build();
		}

	}

}
