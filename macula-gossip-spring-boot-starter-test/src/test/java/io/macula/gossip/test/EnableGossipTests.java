package io.macula.gossip.test;

import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipInterface;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link EnableGossip}. It must confine an application to the loopback
 * interface, even if the application is configured for a shared network.
 */
@SpringBootTest(webEnvironment = WebEnvironment.NONE,
		properties = { "macula.gossip.addr=255.255.255.255", "macula.gossip.distribution.embedded-epmd=false",
				"macula.gossip.distribution.listen-on=all" })
@EnableGossip
@ExtendWith(OutputCaptureExtension.class)
@Timeout(value = 30, unit = TimeUnit.SECONDS)
class EnableGossipTests {

	private static DatagramSocket peer;

	private static ServerSocket occupiedLinkPort;

	@Autowired
	private GossipClusterService service;

	@DynamicPropertySource
	static void configurePeerAndOccupiedPort(DynamicPropertyRegistry properties) throws Exception {
		InetAddress loopback = InetAddress.getByName("127.0.0.1");
		peer = new DatagramSocket(0, loopback);
		occupiedLinkPort = new ServerSocket(0, 1, loopback);
		properties.add("macula.gossip.peers", () -> "127.0.0.1:" + peer.getLocalPort());
		properties.add("macula.gossip.distribution.port", occupiedLinkPort::getLocalPort);
	}

	@AfterAll
	static void closeSockets() throws Exception {
		peer.close();
		occupiedLinkPort.close();
	}

	@Test
	void serviceShouldRunOnLoopbackAndOnAFreePort() {
		assertThat(this.service.isRunning()).isTrue();
		assertThat(this.service.getStatus().interfaces()).extracting(GossipInterface::address)
			.allMatch((address) -> address.isLoopbackAddress());
		assertThat(this.service.getStatus().group().getPort()).isNotEqualTo(45892);
		Awaitility.await().until(() -> this.service.getAnnouncementCount(AnnouncementResult.OWN) > 0);
	}

	@Test
	void whenPeerIsConfiguredShouldSendItNothingAndLogNoAdvice(CapturedOutput output) throws Exception {
		long announced = this.service.getAnnouncementCount(AnnouncementResult.SENT);
		this.service.broadcastNow();
		Awaitility.await().until(() -> this.service.getAnnouncementCount(AnnouncementResult.SENT) > announced);
		peer.setSoTimeout(200);
		assertThatExceptionOfType(SocketTimeoutException.class)
			.isThrownBy(() -> peer.receive(new DatagramPacket(new byte[1000], 1000)));
		assertThat(this.service.getStatus().problems()).isEmpty();
		assertThat(output).contains("gossip").doesNotContain("Nothing keeps this application running");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
