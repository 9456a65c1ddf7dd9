package io.macula.gossip.contract.injection;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.beam.GossipBeamAutoConfiguration;
import io.macula.gossip.autoconfigure.event.GossipEventAutoConfiguration;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.JacksonConverters;
import io.macula.gossip.contract.injection.InjectionContractIT.Price;
import io.macula.gossip.contract.injection.InjectionContractIT.Shop;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the starter's beans exist when the application needs the service before
 * Spring Boot binds properties, or defines the service itself.
 */
class WiringContractIT {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipBeamAutoConfiguration.class,
				GossipEventAutoConfiguration.class))
		.withBean(GossipMessageConverter.class, () -> JacksonConverters.jackson2(() -> null))
		.withBean(GossipClusterBuilderCustomizer.class, () -> (builder) -> builder.standalone(true));

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void serviceThatIsNeededBeforeBindingShouldHaveItsSecret(boolean factory) {
		try (Cluster cluster = Cluster.onLoopback()) {
			cluster.start(Shop.class);
			ApplicationContext early = cluster.start(Shop.class, (beans) -> {
				if (factory) {
					beans.registerBean(BeanFactoryPostProcessor.class,
							() -> (all) -> all.getBean(GossipClusterService.class));
				}
				else {
					beans.registerBean(First.class, () -> new First(beans.getBean(GossipClusterService.class)));
				}
			}, "macula.gossip.metadata.zone=north");
			assertThat(Cluster.service(early).getConnected()).hasSize(1);
			assertThat(early.getBean(GossipProperties.class).getMetadata()).containsEntry("zone", "north");
		}
	}

	@Test
	void serviceThatIsNeededBeforeBindingShouldReportAnInvalidProperty() {
		neededBeforeBinding().withPropertyValues("macula.gossip.ttl=${UNSET}")
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("'UNSET'"));
	}

	@Test
	void serviceThatARegistryPostProcessorNeedsShouldHaveItsProperties() {
		this.runner.withUserConfiguration(RegistryProcessor.class)
			.withPropertyValues("macula.gossip.ttl=2")
			.run((context) -> assertThat(context.getBean(GossipProperties.class).getTtl()).isEqualTo(2));
	}

	@Test
	void serviceThatIsNeededBeforeBindingShouldSeeTheApplicationsPlaceholders() {
		neededBeforeBinding().withPropertyValues("macula.gossip.metadata.zone=${my.zone}")
			.withBean(PropertySourcesPlaceholderConfigurer.class, () -> {
				PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
				configurer
					.setProperties(StringUtils.splitArrayElementsIntoProperties(new String[] { "my.zone=north" }, "="));
				return configurer;
			})
			.run((context) -> assertThat(context.getBean(GossipProperties.class).getMetadata()).containsEntry("zone",
					"north"));
	}

	@Test
	void serviceThatIsNeededBeforeBindingShouldStartWithTheApplicationsOwnPropertiesBean() {
		assertStarts(neededBeforeBinding().withPropertyValues("macula.gossip.ttl=2")
			.withBean("own", GossipProperties.class, GossipProperties::new, (bean) -> bean.setPrimary(true)));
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

	record First(GossipClusterService service) implements BeanPostProcessor, PriorityOrdered {

		@Override
		public int getOrder() {
			return Ordered.HIGHEST_PRECEDENCE;
		}

	}

	static class RegistryProcessor {

		@Bean
		static BeanDefinitionRegistryPostProcessor processor(GossipClusterService service) {
			return (registry) -> assertThat(service.isRunning()).isFalse();
		}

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
