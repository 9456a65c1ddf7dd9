package io.macula.gossip.service;

import java.util.Objects;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;

import org.springframework.aop.framework.AopProxyUtils;

/**
 * Lets the auto-configuration decide when a service leaves. Spring starts and stops a
 * bean in the same phase, but a node has to join late and leave late.
 */
@Internal
public final class LateLeave {

	private LateLeave() {
	}

	/**
	 * Make a service ignore the stop that Spring requests in the service's phase. The
	 * caller must call {@link GossipClusterService#stop()} instead.
	 * @param service the service
	 * @return {@code false} if it was not built by a {@link GossipClusterBuilder}, in
	 * which case nothing changes
	 */
	public static boolean enable(GossipClusterService service) {
		Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(service), service);
		if (target instanceof MulticastGossipClusterService built) {
			built.leaveLate();
			return true;
		}
		return false;
	}

}
