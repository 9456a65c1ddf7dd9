package io.macula.gossip.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;

import io.macula.gossip.ListenOn;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.service.ServiceHooks;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Configuration imported by {@link EnableGossip}.
 */
@Configuration(proxyBeanMethods = false)
class LoopbackConfiguration {

	private static final String LOOPBACK = "127.0.0.1";

	@Bean
	@Order(Ordered.LOWEST_PRECEDENCE)
	GossipClusterBuilderCustomizer gossipOnLoopback() {
		int port = freePort();
		int epmdPort = freeEpmdPort();
		// Override every setting that could reach another host or cause a port conflict
		return (builder) -> {
			ServiceHooks.removeRemoteErlangNodes(builder);
			builder.addr(null)
				.interfaces(List.of(LOOPBACK))
				.ttl(0)
				.port(port)
				.peers(List.of())
				.peerSources(List.of())
				.links((links) -> {
					links.setEpmdPort(epmdPort);
					links.setEmbeddedEpmd(true);
					links.setPort(0);
					links.setAdvertisedPort(null);
					links.setListenOn(ListenOn.CHOSEN);
				})
				.standalone(false)
				.autoStartup(true);
		};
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
