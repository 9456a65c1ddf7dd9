package io.macula.gossip.support;

import java.util.Optional;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.GossipStatus;
import org.jspecify.annotations.Nullable;

/**
 * Lets a context start whose {@link GossipClusterService} is a mock, as with
 * {@code @MockitoBean}. A method that is not stubbed returns {@code null}, whatever its
 * contract says.
 */
public final class Mocks {

	private Mocks() {
	}

	/**
	 * Return whether a service has no cluster name, as only a mock can.
	 * @param service the service
	 * @return whether it is such a mock
	 */
	public static boolean isUnnamed(GossipClusterService service) {
		@Nullable String cluster = service.getCluster();
		return cluster == null;
	}

	/**
	 * Return a service's messenger.
	 * @param service the service
	 * @return the messenger; empty only for a mock
	 */
	public static Optional<GossipMessenger> messengerOf(GossipClusterService service) {
		return Optional.ofNullable(service.getMessenger());
	}

	/**
	 * Return a service's status.
	 * @param service the service
	 * @return the status; empty only for a mock
	 */
	public static Optional<GossipStatus> statusOf(GossipClusterService service) {
		return Optional.ofNullable(service.getStatus());
	}

}
