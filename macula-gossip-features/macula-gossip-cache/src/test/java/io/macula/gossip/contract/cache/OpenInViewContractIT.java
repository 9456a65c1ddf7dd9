package io.macula.gossip.contract.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a request that reads an entity, and calls a cached method after another instance
 * has changed it. With an open {@code EntityManager}, that method finds the old entity.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenInViewContractIT {

	private final Cluster cluster = Cluster.onLoopback();

	private final Owners owners = new Owners();

	private final AtomicInteger ids = new AtomicInteger();

	private final AtomicInteger loads = new AtomicInteger();

	private ApplicationContext writer;

	private ApplicationContext web;

	@BeforeAll
	void start() {
		this.writer = this.cluster.start(Changes.class, "macula.gossip.cache.names=owners");
		this.web = this.cluster.start(Changes.class, (beans) -> {
			beans.registerBean(Pages.class, () -> new Pages(this));
			beans.registerBean(Read.Methods.class);
			beans.registerBean(JpaTransactionManager.class, () -> new JpaTransactionManager(this.owners.factory()));
		}, "macula.gossip.cache.names=owners", "spring.main.web-application-type=servlet");
	}

	@AfterAll
	void stop() {
		this.cluster.close();
		this.owners.close();
	}

	@ParameterizedTest
	@CsvSource({ "CACHEABLE, false, ''", "CACHEABLE, true, ''", "SYNC, false, ''", "GET_THEN_PUT, true, ''",
			"CACHEABLE, false, /async" })
	void oldEntityShouldBeLoadedOnceAndStayInItsRequest(Read read, boolean transaction, String suffix) {
		int id = this.ids.incrementAndGet();
		assertThat(loadsOf("/open" + suffix, read, id, true, transaction, "old")).isOne();
		assertThat(loadsOf("/open" + suffix, read, id, false, transaction, "newer")).isOne();
		assertThat(loadsOf("/open" + suffix, read, id, false, transaction, "newer")).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void requestWithoutAnOpenEntityManagerShouldShareWhatItLoads(boolean transaction) {
		int id = this.ids.incrementAndGet();
		assertThat(loadsOf("/closed", Read.CACHEABLE, id, true, transaction, "newer")).isOne();
		assertThat(loadsOf("/closed", Read.CACHEABLE, id, false, transaction, "newer")).isZero();
	}

	private int loadsOf(String path, Read read, int id, boolean change, boolean transaction, String name) {
		this.loads.set(0);
		String lengths = RestClient.create()
			.get()
			.uri("http://127.0.0.1:{port}" + path + "?read={read}&id={id}&change={change}&transaction={transaction}",
					this.web.getEnvironment().getProperty("local.server.port"), read, id, change, transaction)
			.retrieve()
			.body(String.class);
		assertThat(lengths).as("the length of the name '%s'", name).isEqualTo("[%d]".formatted(name.length()));
		return this.loads.get();
	}

	private String handle(Query query) {
		EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(this.owners.factory());
		entities.find(Owners.Owner.class, query.id());
		if (query.change()) {
			this.owners.rename(query.id(), "newer");
			this.writer.getBean(ClusterCaches.class).evict("owners", query.id());
			assertThat(this.writer.getBean(ClusterCaches.class).flush().join()).isEmpty();
		}
		Supplier<Integer> read = () -> query.read()
			.read(this.web.getBean(Read.Methods.class), this.web.getBean(CacheManager.class).getCache("owners"),
					query.id(), new Load(() -> entities.find(Owners.Owner.class, query.id()).name.length(),
							this.loads::incrementAndGet));
		TransactionTemplate template = new TransactionTemplate(this.web.getBean(JpaTransactionManager.class));
		return Stream.generate(query.transaction() ? () -> template.execute((status) -> read.get()) : read)
			.limit(5)
			.distinct()
			.toList()
			.toString();
	}

	record Query(Read read, int id, boolean change, boolean transaction) {
	}

	/**
	 * Registers the interceptor as Spring Boot does.
	 */
	@RestController
	record Pages(OpenInViewContractIT test) implements WebMvcConfigurer {

		@Override
		public void addInterceptors(InterceptorRegistry registry) {
			OpenEntityManagerInViewInterceptor interceptor = new OpenEntityManagerInViewInterceptor();
			interceptor.setEntityManagerFactory(this.test.owners.factory());
			registry.addWebRequestInterceptor(interceptor).addPathPatterns("/open/**");
		}

		@GetMapping({ "/open", "/closed" })
		String page(Query query) {
			return this.test.handle(query);
		}

		@GetMapping("/open/async")
		Callable<String> later(Query query) {
			return () -> this.test.handle(query);
		}

	}

}
