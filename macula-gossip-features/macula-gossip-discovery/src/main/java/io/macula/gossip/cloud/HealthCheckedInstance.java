package io.macula.gossip.cloud;

import java.util.Objects;

import io.macula.gossip.MaskedMetadata;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * An instance of the cluster in the only class to which LoadBalancer applies
 * {@code health-check.port}.
 */
public final class HealthCheckedInstance extends DefaultServiceInstance {

	private HealthCheckedInstance(GossipServiceInstance instance) {
		super(instance.getInstanceId(), instance.getServiceId(), instance.getHost(), instance.getPort(),
				instance.isSecure(), instance.getMetadata());
	}

	/**
	 * Convert an instance if it is one of the cluster.
	 */
	public static ServiceInstance of(ServiceInstance instance) {
		return (instance instanceof GossipServiceInstance own) ? new HealthCheckedInstance(own) : instance;
	}

	@Override
	public String getScheme() {
		return isSecure() ? "https" : "http";
	}

	@Override
	public String toString() {
		return new DefaultServiceInstance(getInstanceId(), getServiceId(), getHost(), getPort(), isSecure(),
				MaskedMetadata.of(Objects.requireNonNull(getMetadata())))
			.toString();
	}

}
