package io.macula.gossip.contract.injection;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.contract.injection.InjectionContractIT.Shop;
import io.macula.gossip.event.ClusterEventPublisher;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.logging.LoggingMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.servlet.ServletContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.WebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.MessageSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests that an application starts or fails as it does with stubs in place of the
 * starter's beans, and builds its own beans as often.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class StubContractIT {

	private static final String STARTED = "started";

	private static final String CIRCULAR = "spring.main.allow-circular-references=true";

	private static final String SERVLET = "spring.main.web-application-type=servlet";

	private static final Consumer<GenericApplicationContext> NEEDS_PUBLISHER = Callers
		.inBean((beans) -> beans.getBean(ClusterEventPublisher.class));

	private final Cluster cluster = Cluster.inMemory();

	/**
	 * How often the application has begun to build the bean under test.
	 */
	private final AtomicInteger built = new AtomicInteger();

	@AfterEach
	void close(CapturedOutput output) {
		this.cluster.close();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void whenASerializersSchemaHasATypoShouldReportTheTypo() {
		Outcome outcome = assertAsWithStubs(NEEDS_PUBLISHER.andThen((beans) -> {
			DriverManagerDataSource database = new DriverManagerDataSource(
					"jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
			beans.registerBean(JdbcTemplate.class, () -> {
				this.built.incrementAndGet();
				new ResourceDatabasePopulator(
						new ByteArrayResource("create table prices (id int); craete table items (id int);".getBytes()))
					.execute(database);
				return new JdbcTemplate(database);
			});
			Modules.register(beans, () -> beans.getBean(JdbcTemplate.class));
		}));
		assertThat(outcome.result()).contains("craete");
	}

	@ParameterizedTest
	@CsvSource({ "none, false", "servlet, false", "servlet, true" })
	void whenASerializersDependencyFailsOnlyOnceShouldFail(String web, boolean filter) {
		Consumer<GenericApplicationContext> first = filter
				? Callers.inFilter((beans) -> beans.getBean(ClusterEventPublisher.class)) : NEEDS_PUBLISHER;
		Outcome outcome = assertAsWithStubs(first.andThen(this::failsOnce), (context) -> STARTED,
				"spring.main.web-application-type=" + web);
		assertThat(outcome).isEqualTo(new Outcome("Half of the rows are seeded", 1));
	}

	@ParameterizedTest
	@ValueSource(classes = { GossipClusterService.class, ClusterEventPublisher.class })
	void whenASerializersDependencyTimesOutShouldTryOnce(Class<?> type) {
		Outcome outcome = assertAsWithStubs(
				needs(type, false).andThen((beans) -> Modules.register(beans, this::timeOut)));
		assertThat(outcome).isEqualTo(new Outcome("Timed out", 1));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenAMeterFiltersDependencyTimesOutShouldTryOnce(boolean lazy) {
		Outcome outcome = assertAsWithStubs(NEEDS_PUBLISHER.andThen(meterFilter((beans) -> timeOut())),
				(context) -> context.getBean(MeterRegistry.class).toString(),
				"spring.main.lazy-initialization=" + lazy);
		assertThat(outcome).isEqualTo(new Outcome("Timed out", 1));
	}

	@ParameterizedTest
	@ValueSource(classes = { GossipClusterService.class, ClusterEventPublisher.class })
	void whenACommonTagUsesOurBeanShouldBuildOneRegistryThatPushes(Class<?> first) {
		List<MeterRegistry> registries = new ArrayList<>();
		try {
			Outcome outcome = assertAsWithStubs(needs(first, false).andThen(meterFilter(StubContractIT::clusterName))
				.andThen((beans) -> beans.registerBean(LoggingMeterRegistry.class, () -> {
					this.built.incrementAndGet();
					LoggingMeterRegistry registry = new LoggingMeterRegistry();
					registries.add(registry);
					return registry;
				})));
			assertThat(outcome).isEqualTo(new Outcome(STARTED, 1));
		}
		finally {
			registries.forEach(MeterRegistry::close);
		}
	}

	@Test
	void whenACustomizerRegistersAGaugeAndAFilterUsesOurBeanShouldBeAbleToScrape() {
		Outcome outcome = assertAsWithStubs(
				NEEDS_PUBLISHER.andThen(meterFilter(StubContractIT::clusterName)).andThen(this::gaugeCustomizer),
				(context) -> context.getBean(PrometheusMeterRegistry.class)
					.scrape()
					.lines()
					.filter((line) -> line.startsWith("stock"))
					.collect(Collectors.joining()),
				"management.prometheus.metrics.export.enabled=true");
		assertThat(outcome).isEqualTo(new Outcome("stock 7.0", 1));
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "true, false", "false, true" })
	void serializerThatGetsOurBeanThroughAFieldShouldBeBuiltOnce(boolean postProcessor, boolean circular) {
		Outcome outcome = assertAsWithStubs(
				needs(ClusterEventPublisher.class, postProcessor)
					.andThen((beans) -> Modules.registerWithField(beans, this.built)),
				(context) -> STARTED, "spring.main.allow-circular-references=" + circular);
		assertThat(outcome).isEqualTo(new Outcome(STARTED, 1));
	}

	@Test
	void serializerThatNeedsTwoOfOurBeansShouldBeBuiltOnce() {
		Consumer<GenericApplicationContext> application = Callers.inBean(StubContractIT::getServiceAndPublisher)
			.andThen((beans) -> Modules.register(beans, () -> {
				this.built.incrementAndGet();
				getServiceAndPublisher(beans);
			}));
		assertThat(assertAsWithStubs(application)).isEqualTo(new Outcome(STARTED, 1));
	}

	private static void getServiceAndPublisher(BeanFactory beans) {
		beans.getBean(GossipClusterService.class);
		beans.getBean(ClusterEventPublisher.class);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void serializerThatGetsOurBeanLazilyShouldBeBuiltOnce(boolean provider) {
		Outcome outcome = assertAsWithStubs(
				NEEDS_PUBLISHER.andThen((beans) -> Modules.registerLazily(beans, this.built, provider)));
		assertThat(outcome).isEqualTo(new Outcome(STARTED, 1));
	}

	@Test
	void withCircularReferencesAFailureOfTheMapperShouldNotBeRetried() {
		assertThat(assertAsWithStubs(NEEDS_PUBLISHER.andThen(this::failsOnce), (context) -> STARTED, CIRCULAR))
			.isEqualTo(new Outcome("Half of the rows are seeded", 1));
	}

	@Test
	void withCircularReferencesAFailureOfTheRegistryShouldNotBeRetried() {
		assertThat(assertAsWithStubs(NEEDS_PUBLISHER.andThen(meterFilter((beans) -> timeOut())), (context) -> STARTED,
				CIRCULAR))
			.isEqualTo(new Outcome("Timed out", 1));
	}

	@Test
	void withCircularReferencesAMeterFilterShouldBeAbleToNeedOurBeans() {
		assertThat(assertAsWithStubs(NEEDS_PUBLISHER.andThen(meterFilter(StubContractIT::clusterName)),
				(context) -> STARTED, CIRCULAR)
			.result()).isEqualTo(STARTED);
	}

	/**
	 * Spring resolves this cycle only if it begins with the registry.
	 */
	@Test
	void withCircularReferencesAMeterFilterThatNeedsTheRegistryShouldNotDependOnOurBean() {
		assertAsWithStubs(NEEDS_PUBLISHER.andThen(meterFilter((beans) -> {
			beans.getBean(MeterRegistry.class);
			return "books";
		})), (context) -> STARTED, CIRCULAR);
	}

	@ParameterizedTest
	@ValueSource(classes = { GossipClusterService.class, ClusterEventPublisher.class })
	void whenAPostProcessorNeedsOurBeanAFailureOfTheMapperShouldNotBeRetried(Class<?> type) {
		assertThat(assertAsWithStubs(needs(type, true).andThen(this::failsOnce)))
			.isEqualTo(new Outcome("Half of the rows are seeded", 1));
	}

	/**
	 * Spring registers these two beans after the post-processors.
	 */
	@ParameterizedTest
	@CsvSource({ "io.macula.gossip.GossipClusterService, jakarta.servlet.ServletContext",
			"io.macula.gossip.event.ClusterEventPublisher, jakarta.servlet.ServletContext",
			"io.macula.gossip.event.ClusterEventPublisher, org.springframework.context.MessageSource" })
	void whenAPostProcessorNeedsOurBeanASerializerShouldBeAbleToNeedABeanOfTheContext(Class<?> ours, Class<?> needed) {
		Outcome outcome = assertAsWithStubs(
				needs(ours, true).andThen((beans) -> Modules.register(beans, () -> beans.getBean(needed))),
				(context) -> STARTED, SERVLET);
		assertThat(outcome.result()).isEqualTo(STARTED);
	}

	@Test
	void whenAPostProcessorNeedsOurBeanASerializerShouldBeAbleToReadAMessage() {
		Outcome outcome = assertAsWithStubs(needs(ClusterEventPublisher.class, true)
			.andThen((beans) -> Modules.register(beans, () -> beans.getMessage("unit", null, "EUR", Locale.ROOT))));
		assertThat(outcome.result()).isEqualTo(STARTED);
	}

	@Test
	void whenTheWebServersCustomizerNeedsOurBeanASerializerShouldBeAbleToNeedTheServletContext() {
		Outcome outcome = assertAsWithStubs((beans) -> {
			beans.registerBean(ServerCustomizer.class);
			Modules.register(beans, () -> ((WebApplicationContext) beans).getServletContext().getContextPath());
		}, (context) -> STARTED, SERVLET);
		assertThat(outcome.result()).isEqualTo(STARTED);
	}

	@ParameterizedTest
	@ValueSource(classes = { ServletContext.class, MessageSource.class })
	void whenAPostProcessorNeedsOurBeanLazilyASerializerShouldGetNoWarning(Class<?> needed) {
		Outcome outcome = assertAsWithStubs(
				Callers.inPostProcessor((beans) -> beans.getBeanProvider(ClusterEventPublisher.class))
					.andThen((beans) -> Modules.register(beans, () -> beans.getBean(needed))),
				(context) -> STARTED, SERVLET);
		assertThat(outcome.result()).isEqualTo(STARTED);
	}

	private static Consumer<GenericApplicationContext> needs(Class<?> type, boolean postProcessor) {
		return postProcessor ? Callers.inPostProcessor((beans) -> beans.getBean(type))
				: Callers.inBean((beans) -> beans.getBean(type));
	}

	private void failsOnce(GenericApplicationContext beans) {
		Modules.register(beans, () -> {
			if (this.built.incrementAndGet() == 1) {
				throw new IllegalStateException("Half of the rows are seeded");
			}
		});
	}

	private String timeOut() {
		this.built.incrementAndGet();
		throw new IllegalStateException("Timed out");
	}

	private static String clusterName(BeanFactory beans) {
		beans.getBean(ClusterEventPublisher.class);
		return beans.getBean(GossipClusterService.class).getCluster();
	}

	private static Consumer<GenericApplicationContext> meterFilter(Function<BeanFactory, String> tag) {
		return (beans) -> beans.registerBean(MeterFilter.class,
				() -> MeterFilter.commonTags(Tags.of("common", tag.apply(beans))));
	}

	/**
	 * The customizer's package differs between Spring Boot 3.5 and 4.
	 */
	@SuppressWarnings("unchecked")
	private void gaugeCustomizer(GenericApplicationContext beans) {
		Class<Object> type = (Class<Object>) Stream
			.of("org.springframework.boot.micrometer.metrics.autoconfigure.MeterRegistryCustomizer",
					"org.springframework.boot.actuate.autoconfigure.metrics.MeterRegistryCustomizer")
			.filter((name) -> ClassUtils.isPresent(name, null))
			.map((name) -> ClassUtils.resolveClassName(name, null))
			.findFirst()
			.orElseThrow();
		beans.registerBean(type,
				() -> Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, args) -> {
					if (method.getDeclaringClass() == Object.class) {
						return method.invoke(this, args);
					}
					this.built.incrementAndGet();
					return Gauge.builder("stock", () -> 7).register((MeterRegistry) args[0]);
				}));
	}

	private Outcome assertAsWithStubs(Consumer<GenericApplicationContext> application) {
		return assertAsWithStubs(application, (context) -> STARTED);
	}

	private Outcome assertAsWithStubs(Consumer<GenericApplicationContext> application,
			Function<ApplicationContext, String> result, String... properties) {
		Outcome expected = withStubs(application, result, properties);
		assertThat(withStarter(application, result, properties)).isEqualTo(expected);
		return expected;
	}

	private Outcome withStarter(Consumer<GenericApplicationContext> application,
			Function<ApplicationContext, String> result, String... properties) {
		return run(this.cluster.configure(new SpringApplicationBuilder(Shop.class), application), result,
				Stream.of(properties));
	}

	private Outcome withStubs(Consumer<GenericApplicationContext> application,
			Function<ApplicationContext, String> result, String... properties) {
		String starter = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.startsWith("io.macula.gossip"))
			.collect(Collectors.joining(","));
		GossipClusterService service = mock();
		given(service.getCluster()).willReturn("default");
		SpringApplicationBuilder builder = new SpringApplicationBuilder(Shop.class).initializers((context) -> {
			GenericApplicationContext beans = (GenericApplicationContext) context;
			application.accept(beans);
			beans.registerBean(GossipClusterService.class, () -> service);
			beans.registerBean(ClusterEventPublisher.class, () -> mock(ClusterEventPublisher.class));
		});
		return run(builder, result, Stream.concat(Stream.of(properties),
				Stream.of("spring.autoconfigure.exclude=${contract.exclude}," + starter)));
	}

	private Outcome run(SpringApplicationBuilder builder, Function<ApplicationContext, String> result,
			Stream<String> properties) {
		this.built.set(0);
		try (ConfigurableApplicationContext context = builder
			.run(properties.map("--"::concat).toArray(String[]::new))) {
			return new Outcome(result.apply(context), this.built.get());
		}
		catch (RuntimeException ex) {
			return new Outcome(NestedExceptionUtils.getMostSpecificCause(ex).getMessage(), this.built.get());
		}
	}

	record ServerCustomizer(ClusterEventPublisher events) implements WebServerFactoryCustomizer<WebServerFactory> {

		@Override
		public void customize(WebServerFactory factory) {
		}

	}

	/**
	 * The result is the message of a failure, or what the test reads from the running
	 * application.
	 */
	private record Outcome(String result, int built) {
	}

}
