package io.macula.gossip.contract.injection;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.NodeName;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.beam.PhoenixPubSub;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.JacksonConverters;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.EventTarget;
import io.macula.gossip.event.ReactiveClusterEventPublisher;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.service.GossipClusterBuilder;
import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationFilter;
import io.micrometer.observation.ObservationRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.SpringProperties;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests that a bean or post-processor that needs a bean of the starter creates no
 * registry or mapper of the application. The mapper is looked up on first use, and at the
 * latest when the node starts or the singletons exist. The registry is used once it
 * exists.
 */
@org.junit.jupiter.api.Tag("slow")
class InjectionContractIT {

	private static final String[] FEATURES = { "macula.gossip.leader.enabled=true", "macula.gossip.cache.names=*",
			"macula.gossip.phoenix.pubsub=Shop.PubSub", "spring.cloud.discovery.enabled=true" };

	private static final Predicate<Object> REGISTRY = (bean) -> bean instanceof ObservationRegistry
			|| bean instanceof MeterRegistry;

	private static final String JACKSON_3_MAPPER = "tools.jackson.databind.json.JsonMapper";

	private static final Predicate<Object> MAPPER = (bean) -> bean instanceof ObjectMapper
			|| (bean != null && bean.getClass().getName().equals(JACKSON_3_MAPPER));

	private static final Executor NEW_THREAD = (task) -> new Thread(task).start();

	private final Cluster cluster = Cluster.onLoopback();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(classes = { GossipClusterService.class, GossipClusterBuilder.class,
			ReactiveClusterEventPublisher.class, ClusterCaches.class, Leadership.class, DiscoveryClient.class,
			Registration.class, ServiceRegistry.class, GossipMessageConverter.class, ClusterEventPublisher.class,
			ErlangRpc.class, PhoenixPubSub.class })
	void postProcessorThatNeedsABeanShouldCreateNoRegistryOrMapper(Class<?> type) {
		assertThat(createdFor(type, Shop.class, REGISTRY.or(MAPPER))).isEmpty();
	}

	@Test
	void postProcessorThatNeedsTheServiceShouldNotCreateTheMapperOfTheApplicationsConverter() {
		assertThat(createdFor(GossipClusterService.class, OwnConverter.class, REGISTRY.or(MAPPER))).isEmpty();
	}

	private List<String> createdFor(Class<?> type, Class<?> application, Predicate<Object> kind) {
		List<String> created = new ArrayList<>();
		ApplicationContext context = this.cluster.start(application, Callers.inPostProcessor((beans) -> {
			beans.getBean(type);
			created.addAll(singletons(beans, kind));
		}), FEATURES);
		if (created.isEmpty()) {
			assertObservationsBecomeMeters(context);
		}
		return created;
	}

	private static List<String> singletons(ConfigurableListableBeanFactory beans, Predicate<Object> kind) {
		return Stream.of(beans.getSingletonNames()).filter((name) -> kind.test(beans.getSingleton(name))).toList();
	}

	/**
	 * A thread of the common pool has the system's class loader, with which the mapper of
	 * a packaged application would miss its modules.
	 */
	@Test
	void firstUseOnAnotherThreadShouldLookUpWithTheApplicationsClassLoader() {
		List<ClassLoader> loaders = new CopyOnWriteArrayList<>();
		ConfigurableApplicationContext context = this.cluster.start(Shop.class, Callers.inBean((beans) -> {
			ClusterEventPublisher events = beans.getBean(ClusterEventPublisher.class);
			assertThat(loaders).isEmpty();
			runAndWait(() -> {
				Thread.currentThread().setContextClassLoader(null);
				events.publish(new Price("book"));
				assertThat(Thread.currentThread().getContextClassLoader()).isNull();
			}, NEW_THREAD);
		}).andThen((beans) -> beans.registerBean(GossipMessageConverter.class, () -> {
			loaders.add(Thread.currentThread().getContextClassLoader());
			return JacksonConverters.jackson2(() -> null);
		})));
		assertThat(loaders).containsExactly(context.getBeanFactory().getBeanClassLoader());
	}

	@Test
	void startOfTheNodeShouldCreateTheMapper() {
		this.cluster.start(Shop.class, Callers.inBean((beans) -> {
			GossipClusterService service = beans.getBean(GossipClusterService.class);
			assertThat(singletons(beans, MAPPER)).isEmpty();
			service.start();
			assertThat(singletons(beans, MAPPER)).isNotEmpty();
		}));
	}

	@Test
	void mapperShouldExistOnceTheSingletonsDoAlthoughItIsLazy() {
		ConfigurableApplicationContext context = this.cluster.start(Shop.class, "spring.main.lazy-initialization=true",
				"macula.gossip.auto-startup=false");
		assertThat(singletons(context.getBeanFactory(), MAPPER)).isNotEmpty();
	}

	/**
	 * Another thread can have another class loader, and can miss a handler. Spring's
	 * locking depends on the name of the start-up thread.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "main", "pool-1" })
	void registryShouldBeCreatedOnTheStartUpThreadAlthoughAnotherPublishesFirst(String startUpThread) {
		List<String> creators = new CopyOnWriteArrayList<>();
		Consumer<GenericApplicationContext> application = Callers
			.inBean((beans) -> publishOnAnotherThread(beans.getBean(ClusterEventPublisher.class)))
			.andThen((beans) -> beans.registerBean(ObservationFilter.class, () -> {
				creators.add(Thread.currentThread().getName());
				return (context) -> context;
			}));
		assertThat(CompletableFuture.runAsync(() -> this.cluster.start(Shop.class, application),
				(task) -> new Thread(task, startUpThread).start()))
			.succeedsWithin(Duration.ofSeconds(60));
		assertThat(creators).containsExactly(startUpThread);
	}

	@ParameterizedTest
	@ValueSource(classes = { GossipClusterService.class, ClusterEventPublisher.class })
	void beanThatNeedsOursShouldCreateNoRegistry(Class<?> type) {
		assertObservationsBecomeMeters(this.cluster.start(Shop.class, Callers.inBean((beans) -> {
			beans.getBean(type);
			assertThat(singletons(beans, REGISTRY)).isEmpty();
		})));
	}

	@ParameterizedTest
	@CsvSource({ "false,", "true,", "true, beside the primary", "true, fallback", "true, no default candidate" })
	void eventOfABeanShouldBeDeliveredAndObservedOnlyIfTheRegistryExists(boolean exists, String second) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		ApplicationContext context = this.cluster.start(Shop.class, Callers.inBean((beans) -> {
			ClusterEventPublisher events = beans.getBean(ClusterEventPublisher.class);
			if (exists) {
				beans.getBean(ObservationRegistry.class);
			}
			publishOnAnotherThread(events);
		}).andThen((beans) -> {
			if (second != null) {
				beans.registerBean("other", ObservationRegistry.class, ObservationRegistry::create, (bean) -> {
					bean.setFallback(second.equals("fallback"));
					((AbstractBeanDefinition) bean).setDefaultCandidate(!second.equals("no default candidate"));
				});
				beans.registerBean("main", ObservationRegistry.class, ObservationRegistry::create,
						(bean) -> bean.setPrimary(second.equals("beside the primary")));
			}
		}));
		assertReceived(receiver, "book");
		assertObservedFromNowOn(context, exists ? 1 : 0);
	}

	@Test
	void eventOfABeanShouldBeObservedByTheRegistryOfAParentContext() {
		try (ConfigurableApplicationContext parent = new SpringApplicationBuilder(Shop.class)
			.run("--macula.gossip.enabled=false")) {
			ApplicationContext context = this.cluster.start(Shop.class,
					Callers.inBean((beans) -> publishOnAnotherThread(beans.getBean(ClusterEventPublisher.class)))
						.andThen((beans) -> beans.setParent(parent)),
					"macula.gossip.enabled=true");
			assertObservedFromNowOn(context, 1);
		}
	}

	private static void assertObservedFromNowOn(ApplicationContext context, int duringStartUp) {
		context.getBean(ClusterEventPublisher.class).publish(new Price("later"), EventTarget.application("billing"));
		assertThat(context.getBean(MeterRegistry.class).get("macula.gossip.event.publish").timer().count())
			.isEqualTo(duringStartUp + 1);
	}

	@ParameterizedTest
	@ValueSource(classes = { GossipClusterService.class, ClusterEventPublisher.class, MeterFilter.class,
			MeterRegistry.class, ObservationRegistry.class })
	void filtersThatUseTheServiceShouldTagTheMetersWhicheverBeanIsFirst(Class<?> first) {
		assertTagged(this.cluster.start(Tagging.class,
				Callers.inBean((beans) -> beans.getBeanProvider(first).stream().toList())));
	}

	@Test
	void postProcessorThatPublishesAndStartsTheNodeShouldLeaveTheRegistryToSpringBoot() {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		ApplicationContext context = this.cluster.start(Shop.class, Callers.inPostProcessor((beans) -> {
			beans.getBean(GossipClusterService.class).start();
			beans.getBean(ClusterEventPublisher.class).publish(new Price("early"));
		}));
		assertReceived(receiver, "early");
		assertObservationsBecomeMeters(context);
	}

	/**
	 * Spring creates these two after the post-processors, but before all other beans.
	 */
	@ParameterizedTest
	@CsvSource({ "messageSource, org.springframework.context.support.StaticMessageSource",
			"applicationEventMulticaster, org.springframework.context.event.SimpleApplicationEventMulticaster" })
	<T> void whenABeanOfTheContextNeedsThePublisherAnotherThreadsEventShouldBeDelivered(String name, Class<T> type) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		ApplicationContext context = this.cluster.start(Shop.class,
				Callers.inBean((beans) -> publishOnAnotherThread(beans.getBean(ClusterEventPublisher.class)))
					.andThen((beans) -> beans.registerBean(name, type, () -> {
						beans.getBean(ClusterEventPublisher.class);
						return BeanUtils.instantiateClass(type);
					})));
		assertReceived(receiver, "book");
		assertObservedFromNowOn(context, 0);
	}

	@Test
	void eventsOfAMeterFilterShouldCreateNoSecondMeterRegistry() {
		AtomicInteger created = new AtomicInteger();
		ApplicationContext context = this.cluster.start(Shop.class,
				Callers.inPostProcessor((beans) -> beans.getBean(ClusterEventPublisher.class)).andThen((beans) -> {
					beans.registerBean(MeterFilter.class, () -> {
						for (int i = 0; i < 20; i++) {
							publishToBilling(beans.getBeanFactory(), Runnable::run);
						}
						return MeterFilter.accept();
					});
					beans.registerBean(SimpleMeterRegistry.class, () -> {
						created.incrementAndGet();
						return new SimpleMeterRegistry();
					});
				}));
		assertThat(created).hasValue(1);
		assertObservationsBecomeMeters(context);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenAPostProcessorNeedsTheServiceAnotherThreadShouldBeAbleToStartIt(boolean forAFilter) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		Consumer<ListableBeanFactory> start = (beans) -> runAndWait(beans.getBean(GossipClusterService.class)::start,
				NEW_THREAD);
		Consumer<GenericApplicationContext> application = forAFilter
				? Callers.inPostProcessor((beans) -> beans.getBean(GossipClusterService.class))
					.andThen(Callers.inFilter(start))
				: Callers.inPostProcessor(start::accept);
		ApplicationContext context = this.cluster.start(Shop.class, application,
				"spring.main.web-application-type=servlet");
		context.getBean(ClusterEventPublisher.class).publish(new Price("book"));
		assertReceived(receiver, "book");
		assertObservationsBecomeMeters(context);
	}

	@Test
	void whenAPostProcessorNeedsTheServiceAFiltersThreadShouldBeAbleToSendARecord() {
		GossipClusterService other = Cluster.service(this.cluster.start(Shop.class));
		CompletableFuture<Price> received = new CompletableFuture<>();
		other.getMessenger().register("early", (message) -> received.complete(message.body(Price.class)));
		this.cluster.start(Shop.class, Callers.inPostProcessor((beans) -> beans.getBean(GossipClusterService.class))
			.andThen(Callers.inFilter((beans) -> {
				GossipClusterService service = beans.getBean(GossipClusterService.class);
				injectMapper(beans);
				runAndWait(() -> {
					service.start();
					Awaitility.await().until(() -> service.getConnected().contains(other.getNodeName()));
					service.getMessenger().send(other.getNodeName(), "early", new Price("book"));
				}, NEW_THREAD);
			})), "spring.main.web-application-type=servlet");
		assertThat(received).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(new Price("book"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void filtersThatUseTheServiceShouldTagTheMeters(boolean lazy) {
		assertTagged(this.cluster.start(Tagging.class, "spring.main.lazy-initialization=" + lazy));
	}

	private static void assertTagged(ApplicationContext context) {
		MeterRegistry meters = context.getBean(MeterRegistry.class);
		context.getBean(ClusterEventPublisher.class).publish(new Price("book"));
		assertThat(meters.get("macula.gossip.event.publish").timer().getId().getTags())
			.contains(Tag.of("common", "default"), Tag.of("observed", "default"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void converterThatUsesTheServiceShouldConvertTheEvents(boolean lazy) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		this.cluster.start(Signing.class, "spring.main.lazy-initialization=" + lazy)
			.getBean(ClusterEventPublisher.class)
			.publish(new Price("book"));
		assertReceived(receiver, "book from default");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void serializerThatUsesTheServiceShouldWriteTheEvents(boolean lazy) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		this.cluster.start(Serializers.class, "spring.main.lazy-initialization=" + lazy)
			.getBean(ClusterEventPublisher.class)
			.publish(new Price("book"));
		assertReceived(receiver, "book from default");
	}

	/**
	 * The main thread holds the bean factory's lock while it creates a post-processor.
	 */
	@Test
	void afterAnEarlyStartShouldReadAResponseWhileTheMainThreadWaits() {
		NodeName other = Cluster.service(this.cluster.start(Shop.class)).getNodeName();
		CompletableFuture<Price> response = new CompletableFuture<>();
		this.cluster.start(Shop.class, Callers.inPostProcessor((beans) -> {
			GossipClusterService service = beans.getBean(GossipClusterService.class);
			service.start();
			Awaitility.await().until(() -> service.getConnected().contains(other));
			CompletableFuture<Price> call = service.getMessenger().call(other, "price", "book", Price.class);
			assertThat(call).succeedsWithin(Duration.ofSeconds(20));
			response.complete(call.join());
		}));
		assertThat(response).isCompletedWithValue(new Price("book"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void afterAnEarlyStartShouldHandleAMessageAndObserveItOnlyIfTheRegistryExists(boolean exists) {
		GossipClusterService other = Cluster.service(this.cluster.start(Shop.class));
		ApplicationContext context = this.cluster.start(Shop.class, (beans) -> beans.registerBean(Price.class, () -> {
			GossipClusterService service = beans.getBean(GossipClusterService.class);
			service.getMessenger().register("early", (message) -> message.body(Price.class));
			service.start();
			if (exists) {
				beans.getBean(ObservationRegistry.class);
			}
			Awaitility.await().until(() -> other.getConnected().contains(service.getNodeName()));
			return other.getMessenger().call(service.getNodeName(), "early", new Price("book"), Price.class).join();
		}));
		assertThat(context.getBean(Price.class)).isEqualTo(new Price("book"));
		other.getMessenger()
			.call(Cluster.service(context).getNodeName(), "early", new Price("pen"), Price.class)
			.join();
		assertThat(context.getBean(MeterRegistry.class).get("macula.gossip.handle").timer().count())
			.isEqualTo(exists ? 2 : 1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void firstPublishDuringShutdownShouldNeedNoBean(boolean lazy) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		ConfigurableApplicationContext context = this.cluster.start(PublishesAtShutdown.class,
				"spring.main.lazy-initialization=" + lazy);
		PublishesAtShutdown last = context.getBean(PublishesAtShutdown.class);
		context.close();
		assertReceived(receiver, "stopped");
		assertThat(last.afterLeaving).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withMessageContaining("has left the cluster");
	}

	/**
	 * The main thread holds the bean factory's lock while it starts the web server.
	 */
	@ParameterizedTest
	@ValueSource(classes = { Shop.class, Tagging.class })
	void servletFilterShouldBeAbleToPublishOnAnotherThread(Class<?> application) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		ApplicationContext context = startWithFilter(application, InjectionContractIT::injectMapperAndPublish);
		assertReceived(receiver, "book");
		assertObservationsBecomeMeters(context);
	}

	@Test
	void eventThatAServletFilterPublishesOnAnotherThreadShouldBeObserved() {
		ApplicationContext context = startWithFilter(Shop.class, InjectionContractIT::injectMapperAndPublish);
		assertThat(context.getBean(MeterRegistry.class).get("macula.gossip.event.publish").timer().count()).isOne();
	}

	@ParameterizedTest
	@ValueSource(classes = { Shop.class, OwnConverter.class, Tagging.class })
	void postProcessorShouldBeAbleToPublishOnAnotherThread(Class<?> application) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		ApplicationContext context = this.cluster.start(application,
				Callers.inPostProcessor(InjectionContractIT::injectMapperAndPublish));
		assertReceived(receiver, "book");
		assertObservationsBecomeMeters(context);
	}

	@ParameterizedTest
	@ValueSource(classes = { Serializers.class, Signing.class })
	void postProcessorShouldBeAbleToUseTheBeansThatTheConverterNeeds(Class<?> application) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		this.cluster.start(application, Callers
			.inPostProcessor((beans) -> beans.getBean(ClusterEventPublisher.class).publish(new Price("book"))));
		assertReceived(receiver, "book from default");
	}

	/**
	 * Spring locks strictly for such a thread. The event is for another application,
	 * because Spring could not create its local listeners either.
	 */
	@Test
	void beanShouldBeAbleToPublishOnAThreadOfThePoolThatStartsTheApplication() {
		ApplicationContext receiver = this.cluster.start(Shop.class, "spring.application.name=billing");
		ExecutorService pool = Executors.newCachedThreadPool();
		try {
			assertThat(pool
				.submit(() -> this.cluster.start(Shop.class, Callers.inBean((beans) -> publishToBilling(beans, pool)))))
				.succeedsWithin(Duration.ofSeconds(60));
		}
		finally {
			pool.shutdown();
		}
		assertReceived(receiver, "book");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void withStrictLockingABeanShouldBeAbleToPublishOnAnotherThread(boolean postProcessor) {
		ApplicationContext receiver = this.cluster.start(Shop.class, "spring.application.name=billing");
		Consumer<ConfigurableListableBeanFactory> code = (beans) -> publishToBilling(beans, NEW_THREAD);
		SpringProperties.setFlag("spring.locking.strict");
		try {
			assertObservationsBecomeMeters(this.cluster.start(Shop.class,
					postProcessor ? Callers.inPostProcessor(code) : Callers.inBean(code)));
		}
		finally {
			SpringProperties.setProperty("spring.locking.strict", null);
		}
		assertReceived(receiver, "book");
	}

	/**
	 * Follow the manual's advice for a bean that waits for another thread's send, which
	 * could not create the mapper while this thread holds the bean factory's lock.
	 */
	private static void injectMapper(ListableBeanFactory beans) {
		Class<?> mapper = ClassUtils.isPresent(JACKSON_3_MAPPER, null)
				? ClassUtils.resolveClassName(JACKSON_3_MAPPER, null) : ObjectMapper.class;
		beans.getBean(mapper);
		beans.getBean(GossipMessageConverter.class);
	}

	private static void injectMapperAndPublish(ListableBeanFactory beans) {
		injectMapper(beans);
		publishOnAnotherThread(beans.getBean(ClusterEventPublisher.class));
	}

	private static void publishOnAnotherThread(ClusterEventPublisher events) {
		runAndWait(() -> events.publish(new Price("book")), NEW_THREAD);
	}

	private static void publishToBilling(ConfigurableListableBeanFactory beans, Executor executor) {
		injectMapper(beans);
		ClusterEventPublisher events = beans.getBean(ClusterEventPublisher.class);
		runAndWait(() -> events.publish(new Price("book"), EventTarget.application("billing")), executor);
	}

	private static void runAndWait(Runnable task, Executor executor) {
		assertThat(CompletableFuture.runAsync(task, executor)).succeedsWithin(Duration.ofSeconds(20));
	}

	@ParameterizedTest
	@ValueSource(classes = { Serializers.class, Signing.class })
	void servletFilterShouldBeAbleToUseTheBeansThatTheConverterNeeds(Class<?> application) {
		ApplicationContext receiver = this.cluster.start(Shop.class);
		startWithFilter(application, (beans) -> beans.getBean(ClusterEventPublisher.class).publish(new Price("book")));
		assertReceived(receiver, "book from default");
	}

	private ApplicationContext startWithFilter(Class<?> application, Consumer<ListableBeanFactory> init) {
		return this.cluster.start(application, Callers.inFilter(init), "spring.main.web-application-type=servlet");
	}

	@ParameterizedTest
	@CsvSource({ "messageConverter, true", "other, false" })
	void ofTwoConvertersMessagesShouldUseTheOneWithTheirName(String name, boolean used) {
		GossipClusterService service = Cluster.service(this.cluster.start(Shop.class,
				(beans) -> Stream.of(name, "second")
					.forEach((each) -> beans.registerBean(each, GossipMessageConverter.class,
							() -> JacksonConverters.jackson2(() -> null)))));
		Throwable failure = catchThrowable(
				() -> service.getMessenger().send(service.getNodeName(), "nobody", new Price("book")));
		assertThat(failure == null).as("the record can be sent (%s)", failure).isEqualTo(used);
	}

	@Test
	void converterShouldBeClosedAfterTheBeansThatPublish() {
		List<String> closed = new CopyOnWriteArrayList<>();
		this.cluster.start(Shop.class, (beans) -> {
			beans.registerBean(UsesPublisher.class, closed);
			beans.registerBean(ClosingConverter.class, closed);
		}).close();
		assertThat(closed).containsExactly("user", "converter");
	}

	private static void assertObservationsBecomeMeters(ApplicationContext context) {
		Observation.start("requests", context.getBean(ObservationRegistry.class)).stop();
		assertThat(context.getBean(MeterRegistry.class).find("requests").timer()).as("the observation's meter")
			.isNotNull();
	}

	private static void assertReceived(ApplicationContext receiver, String item) {
		Awaitility.await()
			.untilAsserted(() -> assertThat(receiver.getBean(Shop.class).prices).containsExactly(new Price(item)));
	}

	@ClusterEvent("price")
	record Price(String item) {
	}

	@EnableAutoConfiguration
	static class Shop {

		private final List<Price> prices = new CopyOnWriteArrayList<>();

		@EventListener
		void changed(Price price) {
			this.prices.add(price);
		}

		@GossipHandler("price")
		Price price(String item) {
			return new Price(item);
		}

	}

	@EnableAutoConfiguration
	static class Tagging {

		@Bean
		MeterFilter commonTag(GossipClusterService service) {
			return new MeterFilter() {

				@Override
				public Meter.Id map(Meter.Id id) {
					return id.withTag(Tag.of("common", service.getCluster()));
				}

			};
		}

		@Bean
		ObservationFilter observedTag(GossipClusterService service, ClusterEventPublisher events) {
			return (context) -> context.addLowCardinalityKeyValue(KeyValue.of("observed", service.getCluster()));
		}

	}

	@EnableAutoConfiguration
	static class OwnConverter {

		@Bean
		ObjectMapper ownMapper() {
			return new ObjectMapper();
		}

		@Bean
		GossipMessageConverter converter(ObjectMapper ownMapper) {
			return JacksonConverters.jackson2(() -> ownMapper);
		}

	}

	@EnableAutoConfiguration
	static class Signing {

		@Bean
		GossipMessageConverter converter(GossipClusterService service, ClusterEventPublisher events) {
			return new Delegating() {

				@Override
				public byte[] write(Object value) {
					return super.write(new Price(((Price) value).item() + " from " + service.getCluster()));
				}

			};
		}

	}

	record UsesPublisher(List<String> closed, ClusterEventPublisher events) implements DisposableBean {

		@Override
		public void destroy() {
			this.closed.add("user");
		}

	}

	static class Delegating implements GossipMessageConverter {

		private final GossipMessageConverter json = JacksonConverters.jackson2(() -> null);

		@Override
		public byte[] write(Object value) {
			return this.json.write(value);
		}

		@Override
		public Object read(byte[] json, Type type) {
			return this.json.read(json, type);
		}

	}

	static class ClosingConverter extends Delegating implements DisposableBean {

		private final List<String> closed;

		ClosingConverter(List<String> closed) {
			this.closed = closed;
		}

		@Override
		public void destroy() {
			this.closed.add("converter");
		}

	}

	@EnableAutoConfiguration
	static class PublishesAtShutdown implements SmartLifecycle, DisposableBean {

		private final ClusterEventPublisher events;

		private CompletableFuture<?> afterLeaving;

		private volatile boolean running;

		PublishesAtShutdown(ClusterEventPublisher events) {
			this.events = events;
		}

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
			this.events.publish(new Price("stopped"));
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		@Override
		public void destroy() {
			this.afterLeaving = this.events.publish(new Price("destroyed"));
		}

	}

}
