package io.macula.gossip.sampletests;

import java.util.Map;

import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests containers on a macvlan network. Its parent is the bridge of an internal network,
 * so no packet leaves the machine. Docker's own internal parent would need the kernel's
 * dummy interfaces.
 */
@Requires(Docker.Available.class)
@Timeout(120)
@Tag("slow")
class ContainerMacvlanIT {

	@RegisterExtension
	final SampleCluster cluster = new SampleCluster();

	@Test
	void containersWithASecretShouldLinkWithoutFurtherSettings() {
		try (Network parent = Network.builder()
			.createNetworkCmdModifier((command) -> command.withInternal(true))
			.build(); GenericContainer<?> carrier = idleContainer(parent); Network macvlan = macvlanOn(parent)) {
			carrier.start();
			try {
				SampleContainer first = sample(macvlan);
				SampleContainer second = sample(macvlan);
				this.cluster.start(first, second);
				this.cluster.await(() -> this.cluster.sees(first, second) && this.cluster.sees(second, first));
				assertThat(this.cluster.all()).allMatch(SampleContainer::isUp);
			}
			finally {
				this.cluster.close();
			}
		}
	}

	/**
	 * A bridge without a port has no carrier.
	 */
	private static GenericContainer<?> idleContainer(Network network) {
		GenericContainer<?> container = new GenericContainer<>(Docker.image());
		container.withNetwork(network);
		container.withCreateContainerCmdModifier((command) -> command.withEntrypoint("cat").withStdinOpen(true));
		return container;
	}

	private static Network macvlanOn(Network parent) {
		return Network.builder()
			.driver("macvlan")
			.createNetworkCmdModifier(
					(command) -> command.withOptions(Map.of("parent", "br-" + parent.getId().substring(0, 12))))
			.build();
	}

	private static SampleContainer sample(Network network) {
		return new SampleContainer(network).withEnv("MACULA_GOSSIP_SECRET", "a secret for macvlan");
	}

}
