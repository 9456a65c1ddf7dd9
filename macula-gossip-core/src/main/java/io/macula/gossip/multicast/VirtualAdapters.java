package io.macula.gossip.multicast;

import java.io.File;
import java.net.NetworkInterface;
import java.util.regex.Pattern;

/**
 * Recognizes the interfaces of VPNs, containers and virtual machines, which carry
 * multicast but do not lead to the LAN. The JDK has no flag for that, so names decide.
 */
final class VirtualAdapters {

	private static final Pattern NAME = Pattern
		.compile("(docker|br-|veth|virbr|cni|flannel|cali|podman|lxc|lxd|vmnet|vboxnet"
				+ "|tap|tun|wg|ppp|tailscale|zt|nordlynx|cscotun|gpd|vpn|ipsec).*");

	/**
	 * On Linux, {@code bridge0} is often the LAN.
	 */
	private static final Pattern MAC_NAME = Pattern.compile("(utun|awdl|llw|bridge|anpi|ap|vmenet|feth)\\d+");

	/**
	 * Windows names all of these {@code ethN}. A guest's own adapter, such as "Microsoft
	 * Hyper-V Network Adapter", must not match.
	 */
	private static final Pattern DISPLAY_NAME = Pattern.compile(
			"virtual (ethernet|adapter|miniport)|vethernet|virtualbox|vmnet|\\bwsl\\b"
					+ "|\\btap\\b|tunnel|wintun|wireguard|vpn|anyconnect|pangp|tailscale|zerotier|bluetooth|loopback",
			Pattern.CASE_INSENSITIVE);

	private VirtualAdapters() {
	}

	static boolean includes(NetworkInterface candidate, String displayName) {
		String system = System.getProperty("os.name");
		return includes(candidate.getName(), displayName, system)
				|| (system.equals("Linux") && isTunOrTap(candidate.getName()));
	}

	static boolean includes(String name, String displayName, String system) {
		return NAME.matcher(name).matches() || (system.startsWith("Mac") && MAC_NAME.matcher(name).matches())
				|| (!displayName.equals(name) && DISPLAY_NAME.matcher(displayName).find());
	}

	private static boolean isTunOrTap(String name) {
		return new File("/sys/class/net/" + name + "/tun_flags").exists();
	}

}
