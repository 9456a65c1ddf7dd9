package io.macula.gossip.testing;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Optional;

/**
 * Loopback addresses other than 127.0.0.1, which macOS lacks by default.
 */
public final class LoopbackAliases implements Need {

	@Override
	public Optional<String> missing() {
		try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getByAddress(new byte[] { 127, 1, 2, 3 }))) {
			return Optional.empty();
		}
		catch (IOException ex) {
			return Optional.of("all of 127.0.0.0/8 on the loopback interface, as on Linux");
		}
	}

}
