package io.macula.gossip.contract.load;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ClusterEventsMissedEvent;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.ThreadShortage;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/**
 * An application that uses events, a cache and the leader.
 *
 * @param context its context
 * @param threads creates the starter's threads
 */
record Instance(ConfigurableApplicationContext context, ThreadShortage threads) {

	GossipClusterService service() {
		return Cluster.service(this.context);
	}

	NodeName name() {
		return service().getNodeName();
	}

	Leadership leadership() {
		return this.context.getBean(Leadership.class);
	}

	Cache cache() {
		return this.context.getBean(CacheManager.class).getCache("prices");
	}

	void evict(String key) {
		this.context.getBean(ClusterCaches.class).evict("prices", key);
	}

	CompletableFuture<PublishResult> publish(int number) {
		return this.context.getBean(ClusterEventPublisher.class).publish(new Numbered(number));
	}

	Listeners listeners() {
		return this.context.getBean(Listeners.class);
	}

	@ClusterEvent("numbered")
	record Numbered(int number) {
	}

	@ClusterEvent("filler")
	record Filler(String text) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Listeners {

		final List<Integer> numbers = new CopyOnWriteArrayList<>();

		final AtomicLong fillers = new AtomicLong();

		final AtomicLong missed = new AtomicLong();

		final List<NodeName> down = new CopyOnWriteArrayList<>();

		@EventListener
		void numbered(Numbered event) {
			this.numbers.add(event.number());
		}

		@EventListener(Filler.class)
		void filler() {
			this.fillers.incrementAndGet();
		}

		@EventListener
		void missed(ClusterEventsMissedEvent event) {
			this.missed.addAndGet(event.getCount());
		}

		@EventListener
		void down(NodeDownEvent event) {
			this.down.add(event.getNode().name());
		}

	}

}
