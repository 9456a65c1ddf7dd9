package io.macula.gossip.service.linking;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class InitialMetadataTests {

	private static final NodeName NODE = NodeName.of("b@127.0.0.1");

	private final List<Runnable> background = new ArrayList<>();

	private final List<Boolean> sentReadiness = new ArrayList<>();

	private final ExecutorService unused = Executors.newSingleThreadExecutor();

	private final MetadataExchange introductions = new MetadataExchange(this.unused, "orders", Map::of,
			(node, introduction) -> sendAndBecomeReady(), (failure) -> {
			}, (executor) -> this.background::add);

	private boolean ready;

	@Test
	void whenNodeBecomesReadyWhileSendingInitialMetadataShouldSendTheUpdate() {
		this.introductions.readMetadata();
		this.introductions.sendInitial(NODE);
		this.background.forEach(Runnable::run);
		this.introductions.close();
		assertThat(this.sentReadiness).containsExactly(false, true);
	}

	private void sendAndBecomeReady() {
		this.sentReadiness.add(this.ready);
		if (!this.ready) {
			this.ready = true;
			this.introductions.send(List.of(NODE));
		}
	}

}
