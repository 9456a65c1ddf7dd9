package io.macula.gossip.contract.cache;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.macula.gossip.testing.TestTransactions;
import org.awaitility.Awaitility;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.cache.Cache;
import org.springframework.security.authentication.CachingUserDetailsService;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.authentication.dao.DaoAuthenticationProvider;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.core.userdetails.cache.SpringCacheBasedUserCache;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * What ordinary applications do with a cache while no row changes.
 */
enum Workload {

	CACHING_USER_DETAILS_SERVICE(Workload::hasNoLoader, inTurn((request) -> {
		CachingUserDetailsService service = new CachingUserDetailsService(users(request));
		service.setUserCache(new SpringCacheBasedUserCache(request.cache));
		return service.loadUserByUsername("user" + request.id);
	})),

	DAO_AUTHENTICATION_PROVIDER(Workload::isCaffeine, inTurn((request) -> {
		DaoAuthenticationProvider provider = new DaoAuthenticationProvider(users(request));
		provider.setUserCache(new SpringCacheBasedUserCache(request.cache));
		provider.setPasswordEncoder(new PlainPasswords());
		return provider.authenticate(UsernamePasswordAuthenticationToken.unauthenticated("user" + request.id, "secret"))
			.getName();
	})),

	GET_THEN_PUT(Workload::hasNoLoader, inTurn((request) -> request.read(Read.GET_THEN_PUT))),

	GET_WITH_LOADER(Workload::isCaffeine, inTurn((request) -> request.read(Read.GET_WITH_LOADER))),

	CACHE_RESULT(Workload::isCaffeine, inTurn((request) -> request.read(Read.CACHE_RESULT))),

	PUT_IF_ABSENT(Workload::isCaffeine, inTurn((request) -> {
		if (request.cache.get(request.id) == null) {
			request.cache.putIfAbsent(request.id, request.query(Item.of(request.id)));
		}
		return request.cache.get(request.id, Item.class);
	})),

	LIST_THAT_WARMS_ITS_ITEMS(Workload::hasNoLoader, inTurn((request) -> {
		if (request.number % 5 == 0) {
			IntStream.range(0, Traffic.KEYS).forEach((id) -> request.put(Versions.key(id), id));
		}
		return request.read(Read.CACHEABLE);
	})),

	ENTRY_UNDER_AN_ID_AND_AN_ADDRESS(Workload::hasNoLoader, inTurn((request) -> {
		List<Object> keys = List.of(request.id, request.id + "@example.com");
		Item item = request.cache.get(keys.get(request.number % 2), Item.class);
		if (item == null) {
			Item loaded = request.query(Item.of(request.id));
			keys.forEach((key) -> request.put(key, loaded));
			return loaded;
		}
		return item;
	})),

	ABSENT_ROWS_THAT_ARE_NOT_CACHED(Workload::isCaffeine,
			inTurn((request) -> (request.id % 2 == 0) ? request.read(Read.GET_THEN_PUT)
					: request.query(request.cache.get(request.id)))),

	ABSENT_ROWS_THAT_ARE_CACHED(Workload::hasNoLoader,
			inTurn((request) -> request.putAfterEachRead(request.id, () -> null))),

	ENTITY_WITH_AN_EAGER_COLLECTION(Workload::isCaffeine,
			(traffic) -> traffic.inTurn(100,
					(request) -> request.putAfterEachRead(request.id, () -> traffic.owners.find(request.id)))),

	LAZY_ENTITY_THAT_IS_PUT_AFTER_A_MISS(Workload::isCaffeine,
			(traffic) -> traffic.inTurn(100,
					(request) -> request.putAfterAMiss(request.id, () -> traffic.owners.findLazily(request.id)))),

	PUT_AFTER_EACH_READ_IN_A_TRANSACTION(Workload::hasNoLoader,
			inTurn((request) -> request.instance.inTransaction(Isolation.DEFAULT,
					() -> request.putAfterEachRead(request.id, () -> Item.of(request.id))))),

	PUT_AFTER_EACH_READ_ON_SEVERAL_THREADS(Workload::isCaffeine, (traffic) -> {
		traffic.inTurn(2, (request) -> request.putAfterEachRead("hot", () -> Item.of(0)));
		traffic.overlapping(6, 2, Duration.ZERO,
				(request) -> IntStream.range(0, 500)
					.mapToObj((i) -> request.putAfterEachRead("hot", () -> Item.of(0)))
					.distinct()
					.toList());
	}),

	SLOW_LOAD_ON_ONE_INSTANCE(Workload::isCaffeine,
			slowly(1, (request) -> request.putAfterAMiss("slow", () -> slowRow(new StringBuilder("has no digest"))))),

	SLOW_LOAD_ON_TWO_INSTANCES(Workload::isCaffeine,
			slowly(2, (request) -> request.putAfterAMiss("slow", () -> slowRow(Item.of(0))))),

	SLOW_LOAD_AND_A_PUT_AFTER_EACH_READ(Workload::isCaffeine,
			slowly(2, (request) -> request.putAfterEachRead("slow", () -> slowRow(Item.of(0))))),

	BATCH_JOB(Workload::hasNoLoader, batch((request) -> request.read(Read.CACHEABLE))),

	SYNCHRONIZED_BATCH_JOB(Workload::hasNoLoader, batch((request) -> request.read(Read.SYNC))),

	BATCH_JOB_THAT_PUTS(Workload::hasNoLoader, batch((request) -> request.read(Read.GET_THEN_PUT))),

	BATCH_JOB_WITH_FUTURES(Read.FUTURE::supports, batch((request) -> request.read(Read.FUTURE))),

	SYNCHRONIZED_BATCH_JOB_WITH_FUTURES(Read.FUTURE::supports, batch((request) -> request.read(Read.FUTURE_SYNC))),

	BATCH_JOB_WITH_A_TRANSACTION_FOR_EACH_ITEM(Workload::isCaffeine, batch(nested(Propagation.REQUIRES_NEW))),

	BATCH_JOB_THAT_READS_OUTSIDE_ITS_TRANSACTION(Workload::isCaffeine, batch(nested(Propagation.NOT_SUPPORTED))),

	REQUESTS_BESIDE_A_BATCH_JOB_ON_A_LOADING_CACHE(Subject::hasLoader,
			batch((request) -> request.read(Read.LOADING_CACHE)
					+ CompletableFuture.supplyAsync(() -> request.read(Read.LOADING_CACHE), Load.NEW_THREAD).join())),

	REQUESTS_BESIDE_A_TRANSACTIONAL_FLUX(Read.MONO::supports, (traffic) -> reactiveBatch(traffic,
			Mono.fromFuture(() -> CompletableFuture.runAsync(
					() -> traffic.onFirst(0, 200, (request) -> request.readReactively().block()), Load.NEW_THREAD)))),

	REACTIVE_BATCH_JOB((subject) -> Read.MONO.supports(subject) && subject.option() != Option.TRANSACTION_AWARE,
			(traffic) -> reactiveBatch(traffic, Flux.range(0, 200)
				.map((number) -> traffic.request(number, 0))
				.concatMap((request) -> request.readReactively().repeat(request.number / 100).doOnNext(request::record))
				.then())),

	POLLING_UNTIL_AN_ENTRY_EXPIRES(Workload::isCaffeine, (traffic) -> {
		Cache expiring = traffic.first().cache("expiring");
		traffic.onFirst(0, 1, (request) -> request.instance.inTransaction(Isolation.DEFAULT, () -> {
			CompletableFuture.runAsync(expiring::clear, Load.NEW_THREAD).join();
			AtomicInteger row = new AtomicInteger();
			Awaitility.await()
				.pollInSameThread()
				.atMost(Duration.ofSeconds(4))
				.until(() -> request.instance.methods.cacheable(expiring, "state",
						Load.of(() -> request.query(row.incrementAndGet()))) == 2);
			return row.get();
		}));
	}),

	EVICTION_AND_PUT_IN_ONE_TRANSACTION(Workload::hasNoLoader, (traffic) -> traffic.onFirst(0, 20, (request) -> {
		TestTransactions.commit(() -> {
			(((request.number % 2) == 0) ? Way.DIRECT_EVICT : Way.DIRECT_CLEAR).evict(request.instance.context,
					request.cache, Versions.key(request.id));
			request.put(Versions.key(request.id), -request.number);
		});
		return request.read(Read.CACHEABLE);
	})),

	ONE_TIME_CODES(Workload::isCaffeine, (traffic) -> traffic.inTurn(40, (request) -> {
		Cache codes = request.instance.cache("codes");
		String login = "user" + request.number;
		codes.get(login);
		CompletableFuture.runAsync(() -> codes.evict(login), Load.NEW_THREAD).join();
		TestTransactions.commit(() -> {
			codes.evict("session of " + login);
			codes.put(login, request.number);
			codes.put("session of " + login, request.number);
		});
		return codes.get(login, Integer.class) + " " + codes.get("session of " + login, Integer.class);
	}));

	final Predicate<Subject> stores;

	final Consumer<Traffic> requests;

	Workload(Predicate<Subject> stores, Consumer<Traffic> requests) {
		this.stores = stores;
		this.requests = requests;
	}

	private static boolean hasNoLoader(Subject subject) {
		return !subject.hasLoader();
	}

	private static boolean isCaffeine(Subject subject) {
		return subject.store() == Store.CAFFEINE && subject.option() == Option.PLAIN;
	}

	private static Consumer<Traffic> inTurn(Function<Traffic.Request, Object> handler) {
		return (traffic) -> traffic.inTurn(60, handler);
	}

	/**
	 * Make ten requests a second, for longer than two loads of {@link #slowRow} take.
	 */
	private static Consumer<Traffic> slowly(int instances, Function<Traffic.Request, Object> handler) {
		return (traffic) -> traffic.overlapping(50, instances, Duration.ofMillis(100), handler);
	}

	private static Object slowRow(Object row) {
		return new CompletableFuture<>().completeOnTimeout(row, 2, TimeUnit.SECONDS).join();
	}

	/**
	 * Read in one transaction, which begins before the cache is cleared.
	 */
	private static Consumer<Traffic> batch(Function<Traffic.Request, Object> handler) {
		return (traffic) -> traffic.first().inTransaction(Isolation.DEFAULT, () -> {
			traffic.clear();
			traffic.onFirst(0, 100, handler);
			return null;
		});
	}

	private static Function<Traffic.Request, Object> nested(Propagation propagation) {
		return (request) -> new TransactionTemplate(request.instance.context.getBean(PlatformTransactionManager.class),
				new DefaultTransactionDefinition(propagation.value()))
			.execute((status) -> request.read(Read.CACHEABLE));
	}

	private static void reactiveBatch(Traffic traffic, Mono<Void> reads) {
		TransactionalOperator.create(traffic.first().context.getBean(ReactiveTransactionManager.class))
			.transactional(Mono.fromRunnable(traffic::clear).then(reads))
			.block(VersionedInstance.TIMEOUT);
	}

	private static UserDetailsService users(Traffic.Request request) {
		return (name) -> request.query(User.withUsername(name).password("secret").roles("USER", "STAFF").build());
	}

	record Item(int id, String name, BigDecimal price, Instant added, List<String> sizes,
			Map<DayOfWeek, Integer> stock) {

		static Item of(int id) {
			return new Item(id, "item " + id, new BigDecimal("9.90"), Instant.EPOCH, List.of("S", "M"),
					Map.of(DayOfWeek.MONDAY, 1, DayOfWeek.FRIDAY, 2));
		}

	}

	private static final class PlainPasswords implements PasswordEncoder {

		@Override
		public String encode(CharSequence password) {
			return password.toString();
		}

		@Override
		public boolean matches(CharSequence password, String stored) {
			return stored.contentEquals(password);
		}

	}

}
