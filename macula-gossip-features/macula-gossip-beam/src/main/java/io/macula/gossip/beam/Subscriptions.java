package io.macula.gossip.beam;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipMessage;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.receive.SenderTrust;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.support.InlineMessageHandler;
import org.jspecify.annotations.Nullable;

/**
 * Receives what Phoenix.PubSub forwards to this node, and passes it to the matching
 * subscriptions. Phoenix forwards every topic, so they are filtered on the link's reader
 * thread, before they take room in a queue. Thread-safe.
 */
final class Subscriptions implements InlineMessageHandler {

	static final AtomTerm FORWARD = AtomTerm.of("forward_to_local");

	private final List<Subscription> all = new CopyOnWriteArrayList<>();

	private final SenderTrust trust;

	private final Statistics statistics;

	Subscriptions(SenderTrust trust, Statistics statistics) {
		this.trust = trust;
		this.statistics = statistics;
	}

	void add(Subscription subscription) {
		this.all.add(subscription);
	}

	boolean isEmpty() {
		return this.all.isEmpty();
	}

	@Override
	public void dropped(NodeName sender, String why) {
		this.statistics.discarded(Statistics.Result.MISSED, sender.value(),
				"Dropping a Phoenix broadcast from %s: %s. The meter macula.gossip.broadcasts counts them. Broadcast less at once, or raise the heap size or macula.gossip.distribution.max-message-size."
					.formatted(sender, why));
	}

	@Override
	public void refused() {
		this.statistics.count(Statistics.Result.REFUSED, 1);
	}

	@Override
	public @Nullable Object tryHandle(GossipMessage message) {
		if (!this.trust.includesNow(message.node())) {
			return null;
		}
		receive(message);
		return AtomTerm.TRUE;
	}

	@Override
	public @Nullable Object handle(GossipMessage message) {
		if (this.trust.includes(message.node())) {
			receive(message);
		}
		else {
			this.statistics.discarded(Statistics.Result.REFUSED, message.node().value(),
					"Refusing the Phoenix broadcasts of %s, because the cluster is open and the node is not on this machine. Set the same cookie on every node."
						.formatted(message.node()));
		}
		return null;
	}

	/**
	 * The fourth element names a dispatcher module, which is ignored.
	 */
	private void receive(GossipMessage message) {
		if (message.body(Term.class) instanceof TupleTerm forwarded && forwarded.size() >= 3
				&& forwarded.get(0).equals(FORWARD) && forwarded.get(1).toJava() instanceof String topic) {
			dispatch(topic, forwarded.get(2));
		}
	}

	void dispatch(String topic, Term message) {
		for (Subscription subscription : this.all) {
			if (subscription.matches(topic)) {
				subscription.offer(topic, message);
			}
		}
	}

	void awaitIdle(Duration timeout) throws InterruptedException {
		long deadline = System.nanoTime() + timeout.toNanos();
		for (Subscription subscription : this.all) {
			subscription.awaitIdle(deadline);
		}
	}

	void close() {
		this.all.forEach(Subscription::close);
	}

}
