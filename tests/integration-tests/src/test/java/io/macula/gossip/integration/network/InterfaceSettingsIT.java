package io.macula.gossip.integration.network;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the effect and the limits of the network interface settings. Each instance
 * runs on its own host of a simulated LAN.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class InterfaceSettingsIT {

	@ParameterizedTest
	@CsvSource({ "none, 10.78, false, '', true", "eth0, '', false, '', true", "none, 10.77, false, '', false",
			"none, 192.168, false, '', false", "none, 10.78, false, eth0, false", "none, 10.78, true, '', false",
			"eth0, 10.77, true, '', true" })
	void nodeShouldWarnOnceWhenSpringCloudPrefersADifferentNetworkInterface(String ignored, String preferred,
			boolean siteLocal, String interfaces, boolean warns) {
		try (Lan lan = new Lan(1); Cluster cluster = new Cluster()) {
			lan.run("plug", 1, 2);
			lan.run("exec", 1, "ip", "route", "add", "default", "dev", "eth0");
			Instance instance = cluster.launch(lan, 1, "spring.cloud.inetutils.ignored-interfaces=" + ignored,
					"spring.cloud.inetutils.preferred-networks=" + preferred,
					"spring.cloud.inetutils.use-only-site-local-interfaces=" + siteLocal,
					"macula.gossip.interfaces=" + interfaces);
			assertThat(instance.name()).endsWith("@10.77.0.1");
			assertThat(instance.log().lines()).filteredOn((line) -> line.contains("spring.cloud.inetutils"))
				.hasSize(warns ? 1 : 0)
				.allMatch((line) -> line.contains("WARN") && line.contains("macula.gossip.interfaces=eth1"));
		}
	}

	@ParameterizedTest
	@CsvSource({ "ttl=0, ttl=1", "interfaces=lo, peers=10.77.0.1" })
	void remoteHostShouldStillJoinWhenMulticastIsLimitedToTheLocalHost(String here, String there) {
		try (Lan lan = new Lan(2); Cluster cluster = new Cluster()) {
			cluster.launch(lan, 2, "macula.gossip." + there);
			cluster.launch(lan, 1, "macula.gossip." + here).awaitAnswer("members", 2);
		}
	}

}
