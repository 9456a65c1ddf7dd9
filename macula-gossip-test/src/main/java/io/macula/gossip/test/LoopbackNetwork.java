package io.macula.gossip.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;

import io.macula.gossip.ListenOn;
import io.macula.gossip.NodeName;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.net.ThisMachine;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.ServiceHooks;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.ObjectProvider;

/**
 * Free ports on the loopback interface. The nodes that use them form a cluster of their
 * own.
 */
final class LoopbackNetwork {

	static final String LOOPBACK = "127.0.0.1";

	private static final Log logger = LogFactory.getLog(EnableGossip.class);

	private final int port = freePort();

	private final int epmdPort = freeEpmdPort();

	/**
	 * Override every setting that could reach another host or cause a port conflict.
	 */
	void configure(GossipClusterBuilder builder, ObjectProvider<GossipProperties> properties) {
		properties.ifUnique((configured) -> removeRemoteNodes(builder, configured.getErlangNodes()));
		builder.addr(null)
			.interfaces(List.of(LOOPBACK))
			.ttl(0)
			.port(this.port)
			.peers(List.of())
			.peerSources(List.of())
			.links((links) -> {
				links.setEpmdPort(this.epmdPort);
				links.setEmbeddedEpmd(true);
				links.setPort(0);
				links.setAdvertisedPort(null);
				links.setListenOn(ListenOn.CHOSEN);
			})
			.standalone(false)
			.autoStartup(true);
	}

	/**
	 * An invalid name stays, so that the builder reports it.
	 */
	private static void removeRemoteNodes(GossipClusterBuilder builder, List<String> erlangNodes) {
		List<String> remote = erlangNodes.stream()
			.filter((name) -> NodeName.isValid(name) && !ThisMachine.isHost(NodeName.of(name).host()))
			.toList();
		if (!remote.isEmpty()) {
			logger.info(
					"A test on loopback ignores %s in macula.gossip.erlang-nodes. To dial another host, call erlangNodes in a GossipClusterBuilderCustomizer."
						.formatted(remote));
			ServiceHooks.removeErlangNodes(builder, remote);
		}
	}

	private static int freePort() {
		try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getByName(LOOPBACK))) {
			return socket.getLocalPort();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static int freeEpmdPort() {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK))) {
			return socket.getLocalPort();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
