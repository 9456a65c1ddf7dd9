package io.macula.gossip.cache.eviction;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.ChannelPolicy;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.coverage.CacheFinder;
import io.macula.gossip.cache.coverage.CacheUsage;
import io.macula.gossip.cache.marks.ChangeLog;
import io.macula.gossip.cache.marks.PauseLease;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.feature.CacheCoverage;
import io.macula.gossip.feature.CacheReport;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.Cache;

/**
 * Connects the caches of this instance with those of the others. It owns the
 * {@link EvictionSender} and the {@link EvictionReceiver}. Thread-safe.
 */
public final class BroadcastCaches
		implements CacheReport, BeanFactoryAware, SmartInitializingSingleton, DisposableBean {

	/**
	 * The policy of the eviction channel. A new node may have been running on the other
	 * side of a partition, and a node that goes down may have had evictions to send. A
	 * stopping node's caches no longer matter.
	 */
	public static final ChannelPolicy POLICY = new ChannelPolicy("An eviction from the cache '%s'", "evictions",
			Set.of(ChannelPolicy.Option.COUNTS_EARLIER_ITEMS, ChannelPolicy.Option.REPORTS_DISCONNECTS));

	private static final int RENEWALS_OF_A_LEASE = 10;

	private final Broadcast broadcast;

	private final CacheFinder caches;

	private final ChangeLog log;

	private final Duration maxPause;

	private final OwnedThreads threads = new OwnedThreads();

	private final ScheduledExecutorService timer = this.threads.timer("gossip-cache-timer-");

	private final EvictionQueues queues;

	private final OrderedEvictions order;

	private final EvictionSender sender;

	private final EvictionReceiver receiver;

	private final Flushes flushes;

	/** Only {@code SpringApplication} makes a context ready. */
	private volatile boolean becomesReady;

	private volatile Runnable unwatch = () -> {
	};

	/**
	 * Create an instance.
	 * @param maxPause the longest pause of this process that takes the node down nowhere
	 * @param reactiveTransactions tells whether the application has any
	 */
	public BroadcastCaches(Broadcast broadcast, CacheFinder caches, ChangeLog log, @Nullable String application,
			Duration maxPause, Supplier<Boolean> reactiveTransactions) {
		this.broadcast = broadcast;
		this.caches = caches;
		this.log = log;
		this.maxPause = maxPause;
		log.reportTo(broadcast.statistics());
		this.queues = new EvictionQueues(broadcast.statistics(), log);
		EvictionProgress progress = new EvictionProgress(broadcast.cluster(), this.queues, broadcast.statistics());
		this.order = new OrderedEvictions(broadcast, Audience.of(application), progress);
		this.sender = new EvictionSender(broadcast, this.order, this.queues, reactiveTransactions);
		this.receiver = new EvictionReceiver(broadcast, caches, this.queues, progress, this.order);
		this.flushes = new Flushes(broadcast, this.order);
	}

	@Override
	public void setBeanFactory(BeanFactory beans) {
		this.becomesReady = beans.containsBean("springApplicationArguments");
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Logs the caches that are skipped
		Advisory.check("which caches are covered", () -> this.caches.find((name) -> true));
		Advisory.find("the changes that send no evictions", this.caches::limitations).forEach(this::limitation);
		this.broadcast.open(this.receiver);
		this.flushes.open();
		// A call from the timer would disturb a test that is stubbing its mock
		if (this.broadcast.node().messenger().isPresent() && this.broadcast.node().name().isPresent()) {
			this.log.lease().configure(this.maxPause, () -> this.receiver.clearAll("this process was paused"));
			long period = this.maxPause.toNanos() / RENEWALS_OF_A_LEASE;
			this.timer.scheduleWithFixedDelay(this::tick, period, period, TimeUnit.NANOSECONDS);
			// A pause can begin right after the first other instance has connected
			this.unwatch = this.broadcast.node().watchTrustedNodes(this::tick, this.timer);
		}
	}

	private void tick() {
		this.log.purge();
		PauseLease lease = this.log.lease();
		if (!lease.renew(this.broadcast.cluster().isRunning() && this.flushes.hasOthers())) {
			// Finding the caches runs the application's code, which a timer must not
			this.broadcast.handleLater(new Item("", EvictionQueues.ALL), lease::check);
		}
	}

	/**
	 * Describe the caches that exist.
	 * @return whether each is covered
	 */
	@Override
	public List<CacheCoverage> coverage() {
		return this.caches.coverage();
	}

	/**
	 * Keep the events of another channel from overtaking the evictions.
	 * @param events the channel
	 */
	public void precede(Broadcast events) {
		if (events != this.broadcast && events.cluster() == this.broadcast.cluster() && !events.isStandalone()) {
			events.order().follow(this.order);
		}
	}

	/**
	 * Return the API of this object. It is a bean of its own, so that a spy on it sees
	 * only the application's calls.
	 * @return the API
	 */
	public ClusterCaches api() {
		return new GossipClusterCaches(this, this.flushes);
	}

	public EvictionSender sender() {
		return this.sender;
	}

	public ChangeLog log() {
		return this.log;
	}

	/**
	 * Return whether the application has yet to finish its start-up, with its runners.
	 */
	public boolean isStarting() {
		return this.becomesReady && !this.broadcast.node().hasBeenReady();
	}

	public CacheFinder local() {
		return this.caches;
	}

	/**
	 * Warn once, in the log and at the endpoint.
	 * @param message what is not covered, and the fix
	 */
	public void limitation(String message) {
		this.sender.limitation(message);
	}

	/**
	 * Report each cache manager once, when it is known to have a covered cache.
	 * @param owner the beans whose destruction ends the reports
	 * @param check takes the manager's bean name, and only warns
	 */
	public void onCoveredManager(BeanFactory owner, Consumer<String> check) {
		Advisory.check("the cache managers", () -> this.caches.onCoveredManager(owner,
				(manager) -> Advisory.check("the cache manager '%s'".formatted(manager), () -> check.accept(manager))));
	}

	/**
	 * Return a cache that an annotation uses, if it is covered.
	 */
	public @Nullable CoveredCache resolve(Cache cache) {
		CacheUsage.Use use = this.caches.resolved(cache);
		return use.covered() ? new CoveredCache(cache, this.log.guard(cache), use.hasLoader()) : null;
	}

	@Override
	public void destroy() {
		this.unwatch.run();
		this.log.lease().end();
		this.threads.shutDown(this.timer);
		this.flushes.close();
		this.queues.close();
	}

}
