package io.macula.gossip.distribution.epmd;

import java.net.InetAddress;
import java.util.List;

import io.macula.gossip.net.ListeningScope;

/**
 * Creates {@link EpmdSettings} for an embedded EPMD that listens on the given addresses
 * instead of on all addresses.
 */
final class TestEpmdSettings {

	private TestEpmdSettings() {
	}

	static EpmdSettings embedded(int port, List<InetAddress> bindAddresses) {
		EpmdSettings defaults = EpmdSettings.of(port, true, ListeningScope.everywhere());
		return new EpmdSettings(port, true, bindAddresses, defaults.scope(), defaults.limits(),
				defaults.connectTimeout(), defaults.readTimeout());
	}

}
