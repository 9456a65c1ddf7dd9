package io.macula.gossip.beam;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.Internal;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.beam.ElixirWriter.Use;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.receive.SenderTrust;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.feature.WarningSource;
import io.macula.gossip.support.logging.ListenerWatch;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.ResolvableType;

/**
 * Takes part in a Phoenix.PubSub with the default adapter, as one more node. Thread-safe.
 */
@Internal
public final class GossipPhoenixPubSub
		implements PhoenixPubSub, WarningSource, ApplicationContextAware, SmartLifecycle, DisposableBean {

	private static final AtomTerm DISPATCHER = AtomTerm.of("Elixir.Phoenix.PubSub");

	private static final AtomTerm CHANNEL_DISPATCHER = AtomTerm.of("Elixir.Phoenix.Channel.Server");

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

	private final FeatureNode cluster;

	private final PubSubName name;

	private final ElixirWriter writer;

	private final ElixirReader reader;

	private final Statistics statistics = new Statistics();

	private final Subscriptions subscriptions;

	private final PubSubPool pool;

	private final PgScope scope;

	private final BroadcastSender sender;

	private final QueueMemory memory = new QueueMemory(Runtime.getRuntime().maxMemory());

	private final PubSubWarnings warnings;

	private final OwnedThreads threads = new OwnedThreads();

	private volatile @Nullable ScheduledExecutorService timer;

	private volatile @Nullable Consumer<PhoenixMessage<Object>> recorder;

	public GossipPhoenixPubSub(FeatureNode cluster, String name, boolean nodesListed,
			@Nullable GossipMessageConverter converter) {
		SenderTrust trust = new SenderTrust(cluster.service());
		this.cluster = cluster;
		this.name = new PubSubName(name);
		this.writer = new ElixirWriter(converter);
		this.reader = new ElixirReader(converter);
		this.subscriptions = new Subscriptions(trust, this.statistics);
		this.pool = new PubSubPool(this.name, this.subscriptions);
		this.scope = new PgScope(cluster, trust, this.pool, this::synced);
		// Every pool has the first group, and using one group keeps the order
		this.sender = new BroadcastSender(cluster, this.scope, this.name.group(1), this.statistics);
		this.warnings = new PubSubWarnings(cluster, this.name, this.scope, nodesListed);
	}

	public void subscribe(String topic, String event, ResolvableType parameter, Consumer<@Nullable Object> listener) {
		ListenerWatch watch = this.cluster.watchListeners("Phoenix broadcasts");
		Subscription subscription = new Subscription(topic, event, parameter,
				(value) -> watch.run(() -> listener.accept(value)), this.reader, this.statistics, this.memory);
		subscription.start();
		this.subscriptions.add(subscription);
	}

	@Override
	public List<NodeName> broadcast(String topic, @Nullable Object payload) {
		return send(new PhoenixMessage<>(topic, null, payload), message(null, payload), DISPATCHER);
	}

	@Override
	public List<NodeName> broadcast(String topic, String tag, @Nullable Object payload) {
		return send(new PhoenixMessage<>(topic, tag, payload), message(tag, payload), DISPATCHER);
	}

	@Override
	public List<NodeName> broadcastToChannel(String topic, String event, Object payload) {
		Term pushed = (payload instanceof byte[] data) ? ChannelPayload.binary(topic, event, data)
				: ChannelPayload.json(this.writer.write(payload, Use.CHANNEL));
		return send(new PhoenixMessage<>(topic, event, payload), Envelope.forChannel(topic, event, pushed),
				CHANNEL_DISPATCHER);
	}

	private Term message(@Nullable String tag, @Nullable Object payload) {
		Term term = this.writer.write(payload, Use.BROADCAST);
		return (tag != null) ? TupleTerm.of(AtomTerm.of(tag), term) : term;
	}

	private void synced() {
		this.sender.update();
	}

	private List<NodeName> send(PhoenixMessage<Object> original, Term message, AtomTerm dispatcher) {
		this.statistics.count(Statistics.Result.PUBLISHED, 1);
		Term forwarded = TupleTerm.of(Subscriptions.FORWARD, BinaryTerm.ofUtf8(original.topic()), message, dispatcher);
		Consumer<PhoenixMessage<Object>> recorder = this.recorder;
		if (recorder == null) {
			return this.sender.send(forwarded);
		}
		recorder.accept(original);
		return this.sender.sendWithoutHolding(forwarded);
	}

	@Override
	public List<String> warnings(GossipClusterService cluster) {
		return (cluster == this.cluster.service()) ? this.warnings.list() : List.of();
	}

	public Statistics statistics() {
		return this.statistics;
	}

	public GossipClusterService cluster() {
		return this.cluster.service();
	}

	/**
	 * Pass each broadcast to the test network.
	 * @param recorder takes the broadcasts
	 */
	public void recordWith(Consumer<PhoenixMessage<Object>> recorder) {
		this.recorder = recorder;
	}

	/**
	 * Deliver a broadcast for the test network, and wait for the listeners.
	 * @param message the broadcast
	 * @param timeout the maximum time to wait
	 * @throws InterruptedException if the thread is interrupted
	 */
	public void deliver(PhoenixMessage<?> message, Duration timeout) throws InterruptedException {
		this.subscriptions.dispatch(message.topic(), message(message.event(), message.payload()));
		this.subscriptions.awaitIdle(timeout);
	}

	@Override
	public void setApplicationContext(ApplicationContext context) {
		this.cluster.observe(context, this::membershipChanged);
	}

	private void membershipChanged(ApplicationEvent event) {
		if (event instanceof NodeUpEvent up) {
			this.scope.discover(up.getNode().name());
		}
		else if (event instanceof NodeDownEvent down) {
			this.scope.forget(down.getNode().name());
		}
	}

	@Override
	public void start() {
		if (!isRunning()) {
			this.cluster.messenger().ifPresent(this::start);
		}
	}

	private void start(GossipMessenger messenger) {
		this.pool.start(messenger);
		messenger.register(PgScope.NAME, this.scope);
		this.scope.otherNodes().forEach(this.scope::discover);
		ScheduledExecutorService timer = this.threads.timer("gossip-phoenix-");
		timer.scheduleWithFixedDelay(this::round, 1, 1, TimeUnit.SECONDS);
		this.timer = timer;
	}

	private void round() {
		this.scope.round();
		this.sender.update();
		this.warnings.round();
	}

	@Override
	public void stop() {
		ScheduledExecutorService timer = this.timer;
		if (timer == null) {
			return;
		}
		this.sender.flush();
		this.timer = null;
		this.threads.shutDown(timer);
		this.cluster.service().getMessenger().unregister(PgScope.NAME);
		this.scope.leave();
		this.pool.stop();
		try {
			this.subscriptions.awaitIdle(STOP_TIMEOUT);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public boolean isRunning() {
		return this.timer != null;
	}

	/**
	 * Start just before the node joins, so that its first greeting is answered.
	 */
	@Override
	public int getPhase() {
		return this.cluster.service().getPhase() - 1;
	}

	@Override
	public void destroy() {
		stop();
		this.sender.flush();
		this.subscriptions.close();
	}

}
