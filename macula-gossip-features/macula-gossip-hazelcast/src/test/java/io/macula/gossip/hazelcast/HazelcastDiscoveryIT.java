package io.macula.gossip.hazelcast;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.test.GossipTestCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the ways to configure a Hazelcast member, in one JVM.
 */
class HazelcastDiscoveryIT {

	private static final String ENABLED = "macula.gossip.hazelcast.enabled=true";

	private final Cluster cluster = Cluster.onLoopback();

	@TempDir
	private Path directory;

	@BeforeAll
	static void stayOnThisMachine() {
		System.setProperty("hazelcast.phone.home.enabled", "false");
	}

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void membersShouldFormOneClusterRegardlessOfHowTheyAreConfigured() throws Exception {
		ApplicationContext plain = this.cluster.start("orders", Application.class, ENABLED);
		ApplicationContext file = this.cluster.start("orders", Application.class, ENABLED, file("cluster-name: dev"));
		ApplicationContext bean = this.cluster.start("orders", WithConfigBean.class, ENABLED,
				"spring.main.web-application-type=servlet");
		ApplicationContext apart = this.cluster.start("orders", Application.class, ENABLED,
				file("cluster-name: other"));
		assertThat(List.of(plain, file, bean, apart))
			.extracting((context) -> hazelcast(context).getCluster().getMembers().size())
			.containsExactly(3, 3, 3, 1);
		assertThat(plain.getBean(CacheManager.class)).isNotNull();

		// Hazelcast starts the gossip node before the application context is ready. Check
		// that this early start does no harm. The application must still receive every
		// NodeUpEvent. It must not be reported as ready too early. It must publish its
		// HTTP port once the web server has started.
		assertThat(file.getBean(Application.class).up).contains(Cluster.name(plain));
		assertThat(bean.getBean(WithConfigBean.class).earlyState).isEqualTo("running, not ready");
		assertThat(plain.getBean(GossipClusterService.class).getNode(Cluster.name(bean)).orElseThrow().metadata())
			.containsKey("http.port");
	}

	@ParameterizedTest
	@CsvSource({ "dev, billing, false", "dev, ORDERS, true", "shop, billing, true" })
	void applicationsShouldShareTheirMapsOnlyUnderAChosenClusterName(String name, String application, boolean shared)
			throws Exception {
		String file = file("cluster-name: " + name);
		ApplicationContext first = this.cluster.start("orders", Application.class, ENABLED, file);
		hazelcast(first).getMap("stock").put("apples", 3);
		ApplicationContext second = this.cluster.start(application, Application.class, ENABLED, file);
		assertThat(hazelcast(second).getMap("stock").containsKey("apples")).isEqualTo(shared);
	}

	@Test
	void twoMembersInOneApplicationShouldJoinSeparateHazelcastClusters() {
		this.cluster.start("orders", WithTwoMembers.class, ENABLED);
		ApplicationContext second = this.cluster.start("orders", WithTwoMembers.class, ENABLED);
		assertThat(second.getBeansOfType(HazelcastInstance.class).values()).hasSize(2).allSatisfy((member) -> {
			assertThat(member.getCluster().getMembers()).hasSize(2);
			assertThat(member.getConfig().getProperty("hazelcast.shutdownhook.enabled")).isEqualTo("false");
		});
	}

	@Test
	void membersOfATestClusterShouldStayOnLoopback() throws Exception {
		String file = file(
				"network: { public-address: 192.0.2.1, interfaces: { enabled: true, interfaces: [192.0.2.*] } }");
		try (GossipTestCluster instances = GossipTestCluster.start(2, Application.class, ENABLED, file,
				"spring.application.name=orders", "spring.main.web-application-type=none",
				"macula.gossip.interval=300ms")) {
			HazelcastInstance member = instances.beans(HazelcastInstance.class).get(0);
			Awaitility.await()
				.untilAsserted(() -> assertThat(member.getCluster().getMembers())
					.extracting((each) -> each.getAddress().getHost())
					.containsExactly("127.0.0.1", "127.0.0.1"));
			assertThat(member.getConfig().getProperties()).containsEntry("hazelcast.socket.bind.any", "false");
		}
	}

	@Test
	void hazelcastShouldRunAloneWhenGossipAutoStartupIsOff() {
		ApplicationContext context = this.cluster.start("orders", Application.class, ENABLED,
				"macula.gossip.auto-startup=false");
		assertThat(context.getBean(GossipClusterService.class).isRunning()).isFalse();
		assertThat(hazelcast(context).getCluster().getMembers()).hasSize(1);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void whenTcpIpJoinIsEnabledShouldFailAtStartUpAndSuggestTheFix(CapturedOutput output) throws Exception {
		String file = file("network: { join: { tcp-ip: { enabled: true, member-list: [127.0.0.1] } } }");
		assertThatThrownBy(() -> this.cluster.start("orders", Application.class, ENABLED, file))
			.hasRootCauseInstanceOf(GossipConfigurationException.class);
		assertThat(output).contains("APPLICATION FAILED TO START", "Turn off network.join.tcp-ip");
	}

	@Test
	void nodeShouldLeaveTheClusterIfStartUpFailsAfterHazelcastHasStarted() {
		GossipClusterService witness = this.cluster.start("witness", Application.class)
			.getBean(GossipClusterService.class);
		assertThatThrownBy(() -> this.cluster.start("orders", Failing.class, ENABLED))
			.hasRootCauseMessage("on purpose");
		Awaitility.await().until(() -> witness.getDiscovered().size() == 1 && witness.getConnected().isEmpty());
	}

	private String file(String line) throws IOException {
		return "spring.hazelcast.config=" + Files
			.writeString(Files.createTempFile(this.directory, "hazelcast", ".yaml"), "hazelcast:\n  " + line + "\n")
			.toUri();
	}

	private static HazelcastInstance hazelcast(ApplicationContext context) {
		return context.getBean(HazelcastInstance.class);
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		private final List<NodeName> up = new CopyOnWriteArrayList<>();

		@EventListener
		void up(NodeUpEvent event) {
			this.up.add(event.getNode().name());
		}

	}

	@EnableAutoConfiguration
	static class WithConfigBean {

		private String earlyState;

		@Bean
		Config config() {
			return new Config();
		}

		@Bean
		Object user(HazelcastInstance hazelcast, GossipClusterService cluster) {
			this.earlyState = (cluster.isRunning() ? "running" : "stopped")
					+ (cluster.isReady() ? ", ready" : ", not ready");
			return hazelcast.getName();
		}

	}

	@EnableAutoConfiguration
	static class WithTwoMembers {

		@Bean
		Config sessionsConfig() {
			return new Config().setClusterName("sessions");
		}

		@Bean
		Config locksConfig() {
			return new Config().setClusterName("locks");
		}

		@Bean
		HazelcastInstance sessions(Config sessionsConfig) {
			return Hazelcast.newHazelcastInstance(sessionsConfig);
		}

		@Bean
		HazelcastInstance locks(Config locksConfig) {
			return Hazelcast.newHazelcastInstance(locksConfig);
		}

	}

	@EnableAutoConfiguration
	static class Failing {

		@Bean
		Object user(HazelcastInstance hazelcast) {
			throw new IllegalStateException("on purpose");
		}

	}

}
