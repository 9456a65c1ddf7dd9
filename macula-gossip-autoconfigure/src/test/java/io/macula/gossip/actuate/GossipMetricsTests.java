package io.macula.gossip.actuate;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.EventStatistics;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.LinkStatistics;
import io.macula.gossip.MessageStatistics;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeState;
import io.macula.gossip.NodeUpEvent;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

class GossipMetricsTests {

	private static final Pattern METER = Pattern.compile("\\| `(macula\\.gossip\\.[\\w.]+)` \\| ((?:`\\w+`(?:, )?)+)?");

	private final GossipClusterService service = TestGossipClusterService.create("default", true, List.of(),
			NodeState.CONNECTED, NodeState.SUSPECTED);

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final GossipMetrics metrics = new GossipMetrics(List.of(this.service));

	GossipMetricsTests() {
		this.metrics.bindTo(this.registry);
	}

	@Test
	void shouldCountAnnouncementsByDirectionAndResult() {
		given(this.service.getAnnouncementCount(AnnouncementResult.FORGED)).willReturn(7L);
		assertThat(this.registry.get("macula.gossip.announcements")
			.tags("cluster", "default", "direction", "received", "result", "forged")
			.functionCounter()
			.count()).isEqualTo(7);
		assertThat(this.registry.get("macula.gossip.announcements").tag("direction", "sent").functionCounters())
			.hasSize(2);
	}

	@Test
	void documentationShouldListEveryMeterWithItsTags() throws IOException {
		String table = Files.readString(Path.of("..", "docs", "operations.md")).split("The integrations add these")[0];
		Map<String, Set<String>> documented = new TreeMap<>();
		METER.matcher(table).results().forEach((meter) -> {
			Set<String> tags = documented.computeIfAbsent(meter.group(1), (name) -> new TreeSet<>(Set.of("cluster")));
			if (meter.group(2) != null) {
				tags.addAll(List.of(meter.group(2).replace("`", "").split(", ")));
			}
		});
		Map<String, Set<String>> registered = new TreeMap<>();
		this.registry.getMeters()
			.forEach((meter) -> meter.getId()
				.getTags()
				.forEach((tag) -> registered.computeIfAbsent(meter.getId().getName(), (name) -> new TreeSet<>())
					.add(tag.getKey())));
		assertThat(documented).isEqualTo(registered);
	}

	@Test
	void shouldCountNodesByState() {
		assertThat(nodes("connected")).isEqualTo(1);
		assertThat(nodes("suspected")).isEqualTo(1);
		assertThat(nodes("discovered")).isZero();
	}

	@Test
	void shouldCountEventsByType() {
		GossipNode node = this.service.getNodes().get(0);
		this.metrics.onApplicationEvent(new NodeUpEvent(this.service, node));
		this.metrics.onApplicationEvent(new NodeDownEvent(this.service, node, NodeDownReason.LEFT, true));
		this.metrics.onApplicationEvent(new NodeUpEvent(this.service, node));
		assertThat(events("up")).isEqualTo(2);
		assertThat(events("down")).isEqualTo(1);
		assertThat(events("discovered")).isZero();
	}

	@Test
	void stoppingTheLocalNodeShouldNotCountOtherNodesAsDeparted() {
		List<FunctionCounter> series = Stream.of("true", "false")
			.map((graceful) -> this.registry.get("macula.gossip.departures")
				.tag("graceful", graceful)
				.functionCounter())
			.toList();
		GossipNode node = this.service.getNodes().get(0);
		this.metrics.onApplicationEvent(new NodeDownEvent(this.service, node, NodeDownReason.LINK_CLOSED, true));
		for (NodeDownReason reason : NodeDownReason.values()) {
			this.metrics
				.onApplicationEvent(new NodeDownEvent(this.service, node, reason, reason == NodeDownReason.LEFT));
		}
		assertThat(series).extracting(FunctionCounter::count).containsExactly(2.0, 3.0);
	}

	@Test
	void shouldTimeConnectionAttempts() {
		given(this.service.getLinkStatistics())
			.willReturn(new LinkStatistics(3, 2, Duration.ofMillis(60), Map.of(), 5));
		FunctionTimer timer = this.registry.get("macula.gossip.connect").tag("cluster", "default").functionTimer();
		assertThat(timer.count()).isEqualTo(3);
		assertThat(timer.mean(TimeUnit.MILLISECONDS)).isEqualTo(20);
		assertThat(this.registry.get("macula.gossip.connect.failures").functionCounter().count()).isEqualTo(2);
		assertThat(this.registry.get("macula.gossip.handshakes.dropped").functionCounter().count()).isEqualTo(5);
	}

	@Test
	void shouldCountDroppedMessages() {
		given(this.service.getMessageStatistics()).willReturn(new MessageStatistics(5));
		assertThat(
				this.registry.get("macula.gossip.messages.dropped").tag("cluster", "default").functionCounter().count())
			.isEqualTo(5);
	}

	@Test
	void shouldReportQueuedAndDroppedEvents() {
		given(this.service.getEventStatistics()).willReturn(new EventStatistics(3, 8));
		assertThat(this.registry.get("macula.gossip.events.waiting").tag("cluster", "default").gauge().value())
			.isEqualTo(3);
		assertThat(
				this.registry.get("macula.gossip.events.dropped").tag("cluster", "default").functionCounter().count())
			.isEqualTo(8);
	}

	@Test
	void shouldCountConnectionRefusalsByReason() {
		given(this.service.getLinkStatistics())
			.willReturn(new LinkStatistics(0, 0, Duration.ZERO, Map.of(ConnectRefusal.WRONG_HOST, 7L), 0));
		assertThat(refusals("wrong_host")).isEqualTo(7);
		assertThat(refusals("unproven")).isZero();
	}

	private double refusals(String reason) {
		return this.registry.get("macula.gossip.connect.refusals")
			.tags("cluster", "default", "reason", reason)
			.functionCounter()
			.count();
	}

	@Test
	void whenInDistributionModeShouldCountLinks() {
		assertThat(this.registry.get("macula.gossip.links").gauge().value()).isZero();
		given(this.service.getStatus())
			.willReturn(GossipStatus.builder(new InetSocketAddress("230.1.1.251", 1)).build());
		assertThat(this.registry.get("macula.gossip.links").gauge().value()).isEqualTo(2);
	}

	private double nodes(String state) {
		return this.registry.get("macula.gossip.nodes").tags("cluster", "default", "state", state).gauge().value();
	}

	private double events(String event) {
		return this.registry.get("macula.gossip.events")
			.tags("cluster", "default", "event", event)
			.functionCounter()
			.count();
	}

}
