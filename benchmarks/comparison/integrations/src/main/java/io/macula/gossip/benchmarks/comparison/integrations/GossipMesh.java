package io.macula.gossip.benchmarks.comparison.integrations;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.benchmarks.comparison.Mesh;
import io.macula.gossip.benchmarks.comparison.MeshProgram;
import io.macula.gossip.benchmarks.comparison.Place;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Spring Boot contexts with a secret, encrypted links and one covered cache.
 */
public final class GossipMesh implements Mesh {

	private static final AtomicInteger falseDowns = new AtomicInteger();

	private static final AtomicInteger secondLeaders = new AtomicInteger();

	private static final Set<Leadership> granted = ConcurrentHashMap.newKeySet();

	/** How often the job has run in each second. */
	private static final NavigableMap<Long, Integer> runs = new ConcurrentSkipListMap<>();

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	private final Place place;

	private final String mode;

	private int names;

	private GossipMesh(Place place) {
		this.place = place;
		this.mode = place.options().get(0);
	}

	/**
	 * Run the mesh.
	 * @param args see {@link Place}, followed by {@code none}, {@code leader} or
	 * {@code job}
	 * @throws Exception if a node fails
	 */
	public static void main(String[] args) throws Exception {
		MeshProgram.run(new GossipMesh(Place.of(args)));
	}

	@Override
	public void add() {
		this.nodes.add(Applications.start(this.mode.equals("job") ? NodeWithAJob.class : Node.class,
				"macula.gossip.distribution.encryption=preferred", "macula.gossip.cache.names=prices",
				"macula.gossip.leader.enabled=" + !this.mode.equals("none"),
				"macula.gossip.node-name=n%d@127.0.0.1".formatted(this.names++), "macula.gossip.interfaces=127.0.0.1",
				"macula.gossip.port=" + this.place.basePort(),
				"macula.gossip.distribution.epmd-port=" + this.place.firstPort(), "spring.main.banner-mode=off",
				"logging.level.root=warn"));
	}

	@Override
	public void stop(int index) {
		this.nodes.remove(index).close();
	}

	@Override
	public int size() {
		return this.nodes.size();
	}

	@Override
	public boolean isComplete() {
		return this.nodes.stream()
			.allMatch((node) -> node.getBean(GossipClusterService.class).getTrustedNodes().size() == size())
				&& (this.mode.equals("none") || haveOneLeader());
	}

	private boolean haveOneLeader() {
		Set<Optional<NodeName>> leaders = this.nodes.stream()
			.map((node) -> node.getBean(Leadership.class).getLeader())
			.collect(Collectors.toSet());
		return leaders.size() == 1 && !leaders.contains(Optional.<NodeName>empty());
	}

	@Override
	public String faults() {
		int total = runs.values().stream().mapToInt(Integer::intValue).sum();
		long due = runs.isEmpty() ? 0 : runs.lastKey() - runs.firstKey() + 1;
		return "%d %d %d %d %d".formatted(falseDowns.get(), secondLeaders.get(), total, total - runs.size(),
				due - runs.size());
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Node {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager("prices");
		}

		@EventListener
		void down(NodeDownEvent event) {
			if (!event.isGraceful() && event.getReason() != NodeDownReason.STOPPED) {
				falseDowns.incrementAndGet();
			}
		}

		@EventListener
		void granted(LeadershipGrantedEvent event) {
			granted.add(event.getSource());
			if (granted.size() > 1) {
				secondLeaders.incrementAndGet();
			}
		}

		@EventListener
		void revoked(LeadershipRevokedEvent event) {
			granted.remove(event.getSource());
		}

	}

	@EnableScheduling
	static class NodeWithAJob extends Node {

		/**
		 * A scheduler may call slightly early.
		 */
		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		void run() {
			runs.merge((System.currentTimeMillis() + 20) / 1000, 1, Integer::sum);
		}

	}

}
