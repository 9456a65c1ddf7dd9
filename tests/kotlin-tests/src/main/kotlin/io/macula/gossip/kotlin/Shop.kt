package io.macula.gossip.kotlin

import io.macula.gossip.GossipHandler
import io.macula.gossip.NodeName
import io.macula.gossip.event.ClusterEvent
import io.macula.gossip.event.ClusterEventPublisher
import io.macula.gossip.event.ReactiveClusterEventPublisher
import io.macula.gossip.leader.LeaderOnly
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.TimeUnit
import java.util.concurrent.atomic.AtomicInteger
import kotlinx.coroutines.delay
import kotlinx.coroutines.future.await
import kotlinx.coroutines.reactor.awaitSingleOrNull
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.cache.annotation.CacheEvict
import org.springframework.cache.annotation.Cacheable
import org.springframework.cache.annotation.EnableCaching
import org.springframework.context.event.EventListener
import org.springframework.r2dbc.core.DatabaseClient
import org.springframework.r2dbc.core.await
import org.springframework.r2dbc.core.awaitOneOrNull
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Component
import org.springframework.transaction.annotation.Transactional
import org.springframework.web.bind.annotation.GetMapping
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RestController
import reactor.core.publisher.Mono

/** An application in Kotlin with WebFlux and R2DBC. */
@SpringBootApplication
@EnableCaching
@EnableScheduling
class Shop

enum class Currency { EUR, USD }

data class PriceKey(val sku: String, val currency: Currency = Currency.EUR, private val net: Boolean = true)

@JvmRecord
data class RecordKey(val sku: String)

@JvmInline
value class Sku(val text: String)

/** Kotlin adds a suffix to the names of this class's generated methods. */
data class StockKey(val sku: Sku, internal val store: Int) {
	constructor(store: Int) : this(Sku("apple"), store)
}

data class CaseInsensitiveKey(val sku: String) {
	override fun equals(other: Any?) = other is CaseInsensitiveKey && other.sku.equals(sku, ignoreCase = true)

	override fun hashCode() = sku.lowercase().hashCode()
}

data class Quote(val sku: String, val cents: Int = 0)

@ClusterEvent("price-changed")
data class PriceChanged(val sku: String, val cents: Int)

@Component
class Prices(private val database: DatabaseClient) {

	@Cacheable("prices")
	suspend fun get(key: PriceKey): Int = database.sql("select cents from price where sku = :sku")
		.bind("sku", key.sku)
		.map { row -> row.get(0, Int::class.javaObjectType)!! }
		.awaitOneOrNull() ?: 0

	@CacheEvict("prices", key = "#key")
	suspend fun save(key: PriceKey, cents: Int) = merge(key, cents).await()

	@CacheEvict("prices", key = "#key")
	fun saveMono(key: PriceKey, cents: Int): Mono<Void> = merge(key, cents).then()

	@CacheEvict("prices")
	fun evict(key: Any) {
	}

	private fun merge(key: PriceKey, cents: Int) =
		database.sql("merge into price values (:sku, :cents)").bind("sku", key.sku).bind("cents", cents)

}

/**
 * Each price change writes to the database and then waits for [mayCommit]. The
 * transaction is rolled back if [mayCommit] completes with `false`.
 */
@RestController
class PriceController(
	private val prices: Prices,
	private val events: ReactiveClusterEventPublisher,
	private val threadEvents: ClusterEventPublisher,
) {

	val written = AtomicInteger()

	val mayCommit = CompletableFuture<Boolean>()

	val received = CopyOnWriteArrayList<PriceChanged>()

	@GetMapping("/prices/{sku}")
	suspend fun get(@PathVariable sku: String) = prices.get(PriceKey(sku))

	@Transactional
	@PostMapping("/suspend/{sku}/{cents}")
	suspend fun change(@PathVariable sku: String, @PathVariable cents: Int) {
		prices.save(PriceKey(sku), cents)
		events.publishAfterCommit(PriceChanged(sku, cents)).awaitSingleOrNull()
		written.incrementAndGet()
		check(mayCommit.await())
	}

	@Transactional
	@PostMapping("/mono/{sku}/{cents}")
	fun changeMono(@PathVariable sku: String, @PathVariable cents: Int): Mono<Void> =
		prices.saveMono(PriceKey(sku), cents)
			.then(events.publishAfterCommit(PriceChanged(sku, cents)))
			.doOnSuccess { written.incrementAndGet() }
			.then(Mono.fromFuture(mayCommit))
			.doOnNext(::check)
			.then()

	@PostMapping("/plain/{sku}/{cents}")
	suspend fun changeWithoutTransaction(@PathVariable sku: String, @PathVariable cents: Int) {
		prices.save(PriceKey(sku), cents)
		events.publishAfterCommit(PriceChanged(sku, cents)).awaitSingleOrNull()
	}

	@Transactional
	@PostMapping("/wrong/{sku}")
	suspend fun changeWrongly(@PathVariable sku: String) {
		prices.evict(PriceKey(sku))
		threadEvents.publishAfterCommit(PriceChanged(sku, 0))
	}

	@EventListener
	suspend fun changed(event: PriceChanged) {
		delay(1)
		received += event
	}

}

@Component
class Quotes {

	@GossipHandler("firm")
	suspend fun firm(quote: Quote, sender: NodeName): Quote {
		delay(1)
		require(quote.sku.isNotEmpty()) { "$sender sent no SKU" }
		return quote.copy(cents = 42)
	}

	@GossipHandler("mono")
	fun mono(quote: Quote): Mono<Quote> = Mono.just(quote.copy(cents = 43))

	@GossipHandler("unit")
	suspend fun unit() = delay(1)

}

@Component
class Jobs {

	val runs = CopyOnWriteArrayList<String>()

	val suspendMayEnd = CompletableFuture<Boolean>()

	val monoMayEnd = CompletableFuture<Boolean>()

	val ticks = AtomicInteger()

	@LeaderOnly
	@Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
	suspend fun daily() {
		runs += "suspend"
		suspendMayEnd.await()
	}

	@LeaderOnly
	@Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
	fun dailyMono(): Mono<Boolean> = Mono.fromFuture(monoMayEnd).doOnSubscribe { runs += "mono" }

	@LeaderOnly
	@Scheduled(fixedDelay = 50)
	fun tick(): Mono<Int> = Mono.fromCallable(ticks::incrementAndGet)

}
