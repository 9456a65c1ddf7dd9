package io.macula.gossip.benchmarks.comparison.integrations;

import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.macula.gossip.benchmarks.comparison.NodeProgram;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts the Spring Boot application of a node.
 */
final class Applications {

	static final String SECRET = "a long random text";

	private Applications() {
	}

	static ConfigurableApplicationContext start(Class<?> source, String... properties) {
		System.setProperty("hazelcast.phone.home.enabled", "false");
		return new SpringApplicationBuilder(source)
			.properties("spring.application.name=orders", "macula.gossip.secret=" + SECRET,
					"macula.gossip.distribution.encryption=off", "spring.main.keep-alive=true")
			.properties(properties)
			.run();
	}

	/**
	 * Return Hazelcast's defaults with its own multicast, on the loopback interface.
	 */
	static Config hazelcastWithMulticast() {
		Config config = new Config();
		config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(true).setLoopbackModeEnabled(true);
		return config;
	}

	/**
	 * Report the size of a Hazelcast cluster whenever it changes.
	 */
	static void reportMembers(HazelcastInstance hazelcast) {
		Runnable report = () -> NodeProgram.say("members " + hazelcast.getCluster().getMembers().size());
		hazelcast.getCluster().addMembershipListener(new MembershipAdapter() {

			@Override
			public void memberAdded(MembershipEvent event) {
				report.run();
			}

		});
		report.run();
	}

}
