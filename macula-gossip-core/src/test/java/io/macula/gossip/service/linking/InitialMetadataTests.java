package io.macula.gossip.service.linking;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MetadataExchange}. The application might become ready while its
 * metadata is being sent to a newly linked node. That node must then receive an update.
 */
class InitialMetadataTests {

	private static final NodeName NODE = NodeName.of("b@127.0.0.1");

	private final List<Runnable> background = new ArrayList<>();

	private final List<Boolean> sentReadiness = new ArrayList<>();

	private final ExecutorService unused = Executors.newSingleThreadExecutor();

	private final MetadataExchange exchange = new MetadataExchange(this.unused, "orders", Map::of,
			(node, published) -> sendAndBecomeReady(), (failure) -> {
			}, (executor) -> this.background::add);

	private boolean ready;

	@Test
	void whenReadinessChangesWhileInitialMetadataIsSentShouldSendAnUpdate() {
		this.exchange.readMetadata();
		this.exchange.sendInitial(NODE);
		this.background.forEach(Runnable::run);
		this.exchange.close();
		assertThat(this.sentReadiness).containsExactly(false, true);
	}

	private void sendAndBecomeReady() {
		this.sentReadiness.add(this.ready);
		if (!this.ready) {
			this.ready = true;
			this.exchange.send(List.of(NODE));
		}
	}

}
