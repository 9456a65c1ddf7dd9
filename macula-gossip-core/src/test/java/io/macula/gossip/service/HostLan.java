package io.macula.gossip.service;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.testing.Lan;

/**
 * A {@link Lan} whose hosts run {@link PeerProgram}.
 */
final class HostLan extends Lan {

	private final List<JvmPeer> peers = new CopyOnWriteArrayList<>();

	HostLan(int hosts, String... options) {
		super(hosts, options);
	}

	/**
	 * Start a process on a host, which ends with this LAN.
	 */
	JvmPeer start(int host, String... settings) {
		return start(command(host), settings);
	}

	/**
	 * Start a process that resolves names from a file, which it reads for each look-up.
	 */
	JvmPeer start(int host, Path hostsFile, String... settings) {
		List<String> command = new ArrayList<>(command(host));
		command.addAll(List.of("env",
				"JAVA_TOOL_OPTIONS=-Dsun.net.inetaddr.ttl=0 -Dsun.net.inetaddr.negative.ttl=0 -Djdk.net.hosts.file="
						+ hostsFile));
		return start(command, settings);
	}

	private JvmPeer start(List<String> command, String... settings) {
		JvmPeer peer = new JvmPeer(command, settings);
		this.peers.add(peer);
		return peer;
	}

	@Override
	public void close() {
		this.peers.forEach(JvmPeer::close);
		super.close();
	}

}
