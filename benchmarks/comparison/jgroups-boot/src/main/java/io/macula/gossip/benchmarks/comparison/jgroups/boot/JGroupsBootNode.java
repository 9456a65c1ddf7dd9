package io.macula.gossip.benchmarks.comparison.jgroups.boot;

import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;
import io.macula.gossip.benchmarks.comparison.TimedNode;
import io.macula.gossip.benchmarks.comparison.jgroups.JGroupsNode;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * A Spring Boot application with a JGroups channel as a bean. The start and stop calls
 * are those of the whole application.
 */
public final class JGroupsBootNode implements TimedNode {

	private final Place place;

	private ConfigurableApplicationContext application;

	private JGroupsBootNode(Place place) {
		this.place = place;
	}

	/**
	 * Run the application.
	 * @param args see {@link Place}
	 * @throws Exception if standard input fails
	 */
	public static void main(String[] args) throws Exception {
		JGroupsNode.useLoopback();
		NodeProgram.run(args, JGroupsBootNode::new);
	}

	@Override
	public void start() {
		this.application = SpringApplication.run(Beans.class, String.valueOf(this.place.index()),
				String.valueOf(this.place.basePort()));
	}

	@Override
	public void stop() {
		this.application.close();
	}

	/**
	 * The configuration of the application.
	 */
	@EnableAutoConfiguration
	static class Beans {

		@Bean(initMethod = "start", destroyMethod = "stop")
		JGroupsNode node(ApplicationArguments arguments) throws Exception {
			NodeProgram.say("node-starting");
			JGroupsNode node = new JGroupsNode(Place.of(arguments.getSourceArgs()));
			NodeProgram.say("node-started");
			return node;
		}

	}

}
