package io.macula.gossip.boot3;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.service.diagnostics.ClusterHealth;

import org.springframework.boot.actuate.health.AbstractHealthIndicator;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/**
 * {@link HealthIndicator} for one cluster on Spring Boot 3.
 *
 * @see ClusterHealth
 */
class Boot3HealthIndicator extends AbstractHealthIndicator {

	private final ClusterHealth health;

	Boot3HealthIndicator(GossipClusterService service, int minimumNodes) {
		super("Gossip health check failed");
		this.health = new ClusterHealth(service, minimumNodes);
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		ClusterHealth.Result result = this.health.check();
		builder.status(result.status()).withDetails(result.details());
	}

}
