package io.macula.gossip.benchmarks.comparison.integrations;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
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

	private static final Queue<String> events = new ConcurrentLinkedQueue<>();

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
	 * @param args see {@link Place}, followed by {@code none}, {@code leader},
	 * {@code job}, or {@code two} for only two candidates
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
				"macula.gossip.leader.candidate=" + (!this.mode.equals("two") || this.nodes.size() < 2),
				"macula.gossip.node-name=n%d-%d@127.0.0.1".formatted(this.names++, this.place.index()),
				"macula.gossip.interfaces=127.0.0.1", "macula.gossip.port=" + this.place.basePort(),
				"macula.gossip.distribution.epmd-port=" + this.place.firstPort(), "spring.main.banner-mode=off",
				"logging.level.root=warn"));
	}

	@Override
	public void stop(int index) {
		this.nodes.remove(index).close();
	}

	@Override
	public boolean isComplete(int size) {
		return this.nodes.stream()
			.allMatch((node) -> node.getBean(GossipClusterService.class).getTrustedNodes().size() == size)
				&& (this.mode.equals("none") || haveOneLeader());
	}

	private boolean haveOneLeader() {
		Set<Optional<NodeName>> leaders = this.nodes.stream()
			.map((node) -> node.getBean(Leadership.class).getLeader())
			.collect(Collectors.toSet());
		return leaders.size() <= 1 && !leaders.contains(Optional.<NodeName>empty());
	}

	@Override
	public String events() {
		return String.join(" ", events);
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
				events.add("down:" + System.nanoTime());
			}
		}

		@EventListener(LeadershipGrantedEvent.class)
		void granted() {
			events.add("granted:" + System.nanoTime());
		}

		@EventListener(LeadershipRevokedEvent.class)
		void revoked() {
			events.add("revoked:" + System.nanoTime());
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
			events.add("run:" + (System.currentTimeMillis() + 20) / 1000);
		}

	}

}
