package io.macula.gossip.broadcast.receive;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.wire.BatchFormat;
import io.macula.gossip.support.logging.ListenerWatch;

/**
 * Creates the receiving end of a channel for the tests of other packages.
 */
public final class TestHandlers {

	private TestHandlers() {
	}

	public static GossipMessageHandler create(GossipClusterService cluster, Receiver receiver, Executor thread,
			BooleanSupplier refusing) {
		return new BatchHandler(
				Channel.EVENTS, new BatchFormat(null), new SenderTrust(cluster), new Inbox(receiver, thread,
						new Statistics(), new ListenerWatch("events"), System.nanoTime(), Runnable::run),
				new Statistics(), refusing);
	}

}
