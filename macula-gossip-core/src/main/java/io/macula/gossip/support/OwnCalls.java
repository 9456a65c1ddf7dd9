package io.macula.gossip.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Makes the remote calls of the starter's features. They bypass the limit on pending
 * calls, so they do not fail when the application has used up the calls or the threads.
 * An application's own messenger gets ordinary calls.
 */
public final class OwnCalls {

	private OwnCalls() {
	}

	/**
	 * Call a process. The caller must keep only a few calls pending for each node.
	 * @return the response; its stages must not run the application's callbacks, because
	 * all such calls may share one thread
	 */
	public static <T> CompletableFuture<@Nullable T> call(GossipClusterService cluster, NodeName node, String process,
			@Nullable Object request, Class<T> type, Duration timeout) {
		GossipMessenger messenger = cluster.getMessenger();
		return (messenger instanceof ProcessDirectory built) ? built.callOwn(node, process, request, type, timeout)
				: messenger.call(node, process, request, type, timeout);
	}

}
