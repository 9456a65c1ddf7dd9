package io.macula.gossip.kotlin;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.Candidates;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for two instances of {@link Shop} that share a database.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ShopIT {

	private static final Duration QUIET = Duration.ofMillis(400);

	private static final HttpClient HTTP = HttpClient.newHttpClient();

	private final int port = Loopback.freePort();

	private final int epmdPort = Loopback.freePort();

	private ConfigurableApplicationContext here;

	private ConfigurableApplicationContext there;

	@BeforeEach
	void start() {
		this.here = instance();
		Awaitility.await().until(this.here.getBean(Leadership.class)::isLeader);
		Awaitility.await().until(() -> jobs(this.here).getRuns().size() == 2);
		this.there = instance();
		Awaitility.await().until(() -> this.there.getBean(Leadership.class).getLeader().isPresent());
	}

	@AfterEach
	void close() {
		for (ConfigurableApplicationContext instance : List.of(this.there, this.here)) {
			if (instance.isActive()) {
				jobs(instance).getSuspendMayEnd().complete(true);
				jobs(instance).getMonoMayEnd().complete(true);
				instance.close();
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "suspend,true", "suspend,false", "mono,true", "mono,false" })
	void reactiveTransactionShouldPublishItsEventOnlyOnCommitButEvictEvenOnRollback(String style, boolean commit) {
		assertThat(get(this.there, "/prices/apple")).isEqualTo("0");
		CompletableFuture<HttpResponse<String>> change = request(this.here, "POST", "/" + style + "/apple/7");
		Awaitility.await().until(() -> controller(this.here).getWritten().get() == 1);
		Awaitility.await()
			.during(QUIET)
			.until(() -> get(this.there, "/prices/apple").equals("0")
					&& controller(this.there).getReceived().isEmpty());

		assertThat(get(this.here, "/prices/apple")).isEqualTo("0");

		controller(this.here).getMayCommit().complete(commit);
		assertThat(change.join().statusCode()).isEqualTo(commit ? 200 : 500);
		Cache prices = this.there.getBean(CacheManager.class).getCache("prices");
		Awaitility.await().until(() -> prices.get(new PriceKey("apple", Currency.EUR, true)) == null);
		Awaitility.await().during(QUIET).untilAsserted(() -> {
			assertThat(get(this.here, "/prices/apple")).isEqualTo(commit ? "7" : "0");
			assertThat(get(this.there, "/prices/apple")).isEqualTo(commit ? "7" : "0");
			assertThat(List.of(this.here, this.there))
				.allSatisfy((instance) -> assertThat(controller(instance).getReceived())
					.isEqualTo(commit ? List.of(new PriceChanged("apple", 7)) : List.of()));
		});
		assertThat(get(this.here, "/actuator/gossip/default")).contains("\"warnings\":[]");
	}

	@Test
	void whenThereIsNoTransactionShouldSendEvictionAndEventImmediately() {
		assertThat(get(this.there, "/prices/apple")).isEqualTo("0");
		request(this.here, "POST", "/plain/apple/7").join();
		Awaitility.await()
			.until(() -> get(this.there, "/prices/apple").equals("7")
					&& controller(this.there).getReceived().size() == 1);
	}

	@Test
	void whenABlockingApiIsUsedInAReactiveTransactionShouldNameTheFix(CapturedOutput output) {
		request(this.here, "POST", "/wrong/apple").join();
		request(this.here, "POST", "/wrong/apple").join();
		assertThat(output).contains("was not published", "Use ReactiveClusterEventPublisher");
		assertThat(controller(this.here).getReceived()).isEmpty();
		String advice = "put @CacheEvict on a method that returns";
		assertThat(output.getOut()).containsOnlyOnce(advice);
		assertThat(get(this.here, "/actuator/gossip/default")).contains(advice);
	}

	@Test
	void evictionShouldRemoveOnlyTheMatchingEntryWhenTheKeyIsADataClass(CapturedOutput output) {
		List<Object> keys = List.of(new PriceKey("apple", Currency.EUR, true),
				new PriceKey("apple", Currency.USD, true), new PriceKey("apple", Currency.EUR, false),
				new RecordKey("apple"), new RecordKey("pear"), new kotlin.Pair<>("apple", 1), new StockKey(3),
				new StockKey(4));
		Cache cache = this.there.getBean(CacheManager.class).getCache("prices");
		for (Object key : keys) {
			keys.forEach((each) -> cache.put(each, 1));
			this.here.getBean(Prices.class).evict(key);
			Awaitility.await().until(() -> cache.get(key) == null);
			assertThat(keys).filteredOn((each) -> cache.get(each) != null).hasSize(keys.size() - 1);
		}
		assertThat(output.getOut()).doesNotContain("clear the whole cache");

		for (List<String> skus : List.of(List.of("apple", "APPLE"), List.of("APPLE", "apple"))) {
			cache.put(new CaseInsensitiveKey(skus.get(0)), 1);
			this.here.getBean(Prices.class).evict(new CaseInsensitiveKey(skus.get(1)));
			Awaitility.await().until(() -> cache.get(new CaseInsensitiveKey(skus.get(0))) == null);
		}
		assertThat(output.getOut()).containsPattern("clear the whole cache.*data classes.*do not override equals");
	}

	@Test
	void whenAHandlerSuspendsOrReturnsAMonoShouldRespondWithItsResult() {
		assertThat(call("firm", "apple").join()).isEqualTo(new Quote("apple", 42));
		assertThat(call("mono", "apple").join()).isEqualTo(new Quote("apple", 43));
		assertThat(call("unit", "apple").join()).isNull();
		assertThatThrownBy(call("firm", "")::join).hasMessageContaining("firm");
	}

	@ParameterizedTest
	@CsvSource({ "true", "false" })
	void nextLeaderShouldNotStartAReactiveJobThatIsStillRunningOnThePreviousLeader(boolean suspendEndsLast) {
		Jobs jobs = jobs(this.here);
		Awaitility.await().until(() -> jobs.getTicks().get() > 2);
		(suspendEndsLast ? jobs.getMonoMayEnd() : jobs.getSuspendMayEnd()).complete(true);
		Candidates.awaitQueued(this.there.getBean(Leadership.class));
		this.here.getBean(Leadership.class).yield();
		// The previous leader has finished one job and is still running the other. The
		// new leader must start only the finished job. It delays the other job for at
		// most 20 s, so this check must end before then.
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.during(Duration.ofSeconds(1))
			.untilAsserted(
					() -> assertThat(jobs(this.there).getRuns()).containsExactly(suspendEndsLast ? "mono" : "suspend"));

		(suspendEndsLast ? jobs.getSuspendMayEnd() : jobs.getMonoMayEnd()).complete(true);
		Awaitility.await()
			.during(QUIET)
			.untilAsserted(() -> assertThat(jobs(this.there).getRuns()).containsExactlyInAnyOrder("suspend", "mono"));
		Awaitility.await().until(() -> jobs(this.there).getTicks().get() > 2);
		assertThat(jobs.getRuns()).containsExactlyInAnyOrder("suspend", "mono");
	}

	@ParameterizedTest
	@CsvSource({ "true", "false" })
	void shutdownShouldWaitForARunningReactiveJob(boolean suspends, CapturedOutput output) {
		Jobs jobs = jobs(this.here);
		(suspends ? jobs.getMonoMayEnd() : jobs.getSuspendMayEnd()).complete(true);
		CompletableFuture<Boolean> mayEnd = suspends ? jobs.getSuspendMayEnd() : jobs.getMonoMayEnd();
		CompletableFuture<Void> closed = CompletableFuture.runAsync(this.here::close);
		Awaitility.await().during(Duration.ofSeconds(4)).until(() -> !closed.isDone() && !mayEnd.isDone());
		mayEnd.complete(true);
		assertThat(closed).succeedsWithin(Duration.ofSeconds(12));
		assertThat(output.getOut()).doesNotContain("was still running", "are still running");
	}

	private ConfigurableApplicationContext instance() {
		return new SpringApplicationBuilder(Shop.class).registerShutdownHook(false)
			.run("--macula.gossip.secret=a long random text", "--macula.gossip.interfaces=127.0.0.1",
					"--macula.gossip.auto-startup=true", "--macula.gossip.ttl=0", "--macula.gossip.interval=500ms",
					"--macula.gossip.failure-detection.probe-timeout=5s", "--macula.gossip.port=" + this.port,
					"--macula.gossip.distribution.epmd-port=" + this.epmdPort,
					"--spring.r2dbc.url=r2dbc:h2:mem:///shop" + this.port + "?options=DB_CLOSE_DELAY=-1");
	}

	private CompletableFuture<Quote> call(String handler, String sku) {
		return this.here.getBean(GossipClusterService.class)
			.getMessenger()
			.call(this.there.getBean(GossipClusterService.class).getNodeName(), handler, new Quote(sku, 0), Quote.class,
					Duration.ofSeconds(10));
	}

	private static Jobs jobs(ApplicationContext instance) {
		return instance.getBean(Jobs.class);
	}

	private static PriceController controller(ApplicationContext instance) {
		return instance.getBean(PriceController.class);
	}

	private static String get(ApplicationContext instance, String path) {
		return request(instance, "GET", path).join().body();
	}

	private static CompletableFuture<HttpResponse<String>> request(ApplicationContext instance, String method,
			String path) {
		URI uri = URI.create("http://127.0.0.1:" + instance.getEnvironment().getProperty("local.server.port") + path);
		return HTTP.sendAsync(HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build(),
				HttpResponse.BodyHandlers.ofString());
	}

}
