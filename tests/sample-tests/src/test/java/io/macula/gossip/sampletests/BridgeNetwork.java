package io.macula.gossip.sampletests;

import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Network.Ipam;
import org.testcontainers.containers.Network;

/**
 * A Docker bridge network that containers can be connected to and disconnected from.
 */
public final class BridgeNetwork implements AutoCloseable {

	private final String subnet;

	private final Network network;

	/**
	 * Create a network that allows static addresses. Docker requires an explicit subnet
	 * for static addresses, so first create a temporary network to find a free subnet.
	 */
	public BridgeNetwork() {
		try (Network free = Network.newNetwork()) {
			this.subnet = Docker.client()
				.inspectNetworkCmd()
				.withNetworkId(free.getId())
				.exec()
				.getIpam()
				.getConfig()
				.get(0)
				.getSubnet();
		}
		this.network = Network.builder()
			.createNetworkCmdModifier(
					(command) -> command.withIpam(new Ipam().withConfig(new Ipam.Config().withSubnet(this.subnet))))
			.build();
		this.network.getId();
	}

	public Network network() {
		return this.network;
	}

	/**
	 * Return the addresses of the network, such as {@code 172.18.0.0/16}.
	 */
	public String subnet() {
		return this.subnet;
	}

	/**
	 * Return a free address that ends in 200 or 201 and differs from the given address.
	 * Such addresses are free because Docker assigns low addresses first.
	 */
	public String unusedAddress(String used) {
		String prefix = this.subnet.replaceFirst("\\d+/\\d+$", "");
		return prefix + (used.equals(prefix + "200") ? "201" : "200");
	}

	public String addressOf(SampleContainer container) {
		return container.getCurrentContainerInfo()
			.getNetworkSettings()
			.getNetworks()
			.values()
			.stream()
			.filter((endpoint) -> this.network.getId().equals(endpoint.getNetworkID()))
			.findFirst()
			.orElseThrow()
			.getIpAddress();
	}

	public void disconnect(SampleContainer container) {
		Docker.client()
			.disconnectFromNetworkCmd()
			.withNetworkId(this.network.getId())
			.withContainerId(container.getContainerId())
			.exec();
	}

	public void connect(String containerId) {
		Docker.client().connectToNetworkCmd().withNetworkId(this.network.getId()).withContainerId(containerId).exec();
	}

	public void connect(SampleContainer container, String address) {
		Docker.client()
			.connectToNetworkCmd()
			.withNetworkId(this.network.getId())
			.withContainerId(container.getContainerId())
			.withContainerNetwork(
					new ContainerNetwork().withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(address)))
			.exec();
	}

	@Override
	public void close() {
		this.network.close();
	}

}
