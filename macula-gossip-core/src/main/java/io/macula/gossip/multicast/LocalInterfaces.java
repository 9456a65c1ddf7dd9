package io.macula.gossip.multicast;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Lists the local interfaces that are up. The list is polled, so it is cached while
 * nothing changes. Not thread-safe.
 */
final class LocalInterfaces {

	private List<Fingerprint> fingerprints = List.of();

	private List<LocalInterface> interfaces = List.of();

	/**
	 * Return the interfaces.
	 * @return the same list as before if nothing changed
	 */
	List<LocalInterface> list() throws SocketException {
		List<NetworkInterface> up = new ArrayList<>();
		List<Fingerprint> seen = new ArrayList<>();
		for (Iterator<NetworkInterface> all = NetworkInterface.networkInterfaces().iterator(); all.hasNext();) {
			NetworkInterface networkInterface = all.next();
			try {
				if (networkInterface.isUp()) {
					seen.add(new Fingerprint(networkInterface, networkInterface.getIndex(),
							networkInterface.supportsMulticast()));
					up.add(networkInterface);
				}
			}
			catch (SocketException ex) {
				// Skip an interface that was just removed. The call also fails when file
				// descriptors run out, which must be reported
				if (NetworkInterface.getByName(networkInterface.getName()) != null) {
					throw ex;
				}
			}
		}
		if (!seen.equals(this.fingerprints)) {
			this.interfaces = describe(up);
			this.fingerprints = seen;
		}
		return this.interfaces;
	}

	private static List<LocalInterface> describe(List<NetworkInterface> up) throws SocketException {
		List<LocalInterface> described = new ArrayList<>();
		for (NetworkInterface networkInterface : up) {
			described.add(LocalInterface.of(networkInterface));
		}
		return described;
	}

	/**
	 * What is compared to detect a change. Interfaces are equal if their names and
	 * addresses are.
	 */
	private record Fingerprint(NetworkInterface networkInterface, int index, boolean multicast) {

	}

}
