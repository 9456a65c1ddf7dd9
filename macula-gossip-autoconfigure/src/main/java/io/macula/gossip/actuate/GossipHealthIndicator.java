package io.macula.gossip.actuate;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.service.diagnostics.ClusterHealth;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * {@link HealthIndicator} for one cluster.
 *
 * @see ClusterHealth
 */
public class GossipHealthIndicator extends AbstractHealthIndicator {

	private final ClusterHealth health;

	/**
	 * Create an indicator.
	 * @param service the service to check
	 * @param minimumNodes the minimum number of other nodes that must be up, 0 or more
	 * @throws io.macula.gossip.GossipConfigurationException if the number is negative
	 */
	public GossipHealthIndicator(GossipClusterService service, int minimumNodes) {
		super("Gossip health check failed");
		this.health = new ClusterHealth(service, minimumNodes);
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		ClusterHealth.Result result = this.health.check();
		builder.status(result.status()).withDetails(result.details());
	}

}
