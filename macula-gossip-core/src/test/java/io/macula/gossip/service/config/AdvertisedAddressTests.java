package io.macula.gossip.service.config;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link AdvertisedAddress} and the advertised link port.
 */
class AdvertisedAddressTests {

	@ParameterizedTest
	@ValueSource(strings = { "", "10.0.0.1:31000", "http://host", "0.0.0.0", "a b", "a@b", "230.1.1.251" })
	void invalidAdvertisedHostShouldCauseAnErrorThatNamesTheProperty(String host) {
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> AdvertisedAddress.of(host, null, null))
			.withMessageContaining("advertised-host");
	}

	@Test
	void advertisedHostShouldBeRejectedWhenItDiffersFromTheHostInTheNodeName() {
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> AdvertisedAddress.of("10.0.0.1", null, NodeName.of("a@10.0.0.2")))
			.withMessageContaining("a@10.0.0.2");
	}

	@Test
	void advertisedPortShouldBeRejectedWhenOutOfRange() {
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> AdvertisedAddress.of(null, 70000, null))
			.withMessageContaining("advertised-port");
	}

	@Test
	void bracketsAroundAnIpv6AddressShouldBeRemoved() {
		assertThat(AdvertisedAddress.of("[fd00::7]", null, null).address()).isEqualTo(IpLiteral.parse("fd00::7"));
	}

	@Test
	void advertisedPortShouldBeRejectedWhenTheLinkPortIsNotSet() {
		LinkSettings links = new LinkSettings();
		links.setAdvertisedPort(31001);
		assertThatExceptionOfType(GossipConfigurationException.class).isThrownBy(links::check)
			.withMessageContaining("macula.gossip.distribution.port");
	}

}
