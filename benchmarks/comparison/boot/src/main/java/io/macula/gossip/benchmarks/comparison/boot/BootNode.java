package io.macula.gossip.benchmarks.comparison.boot;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;
import io.macula.gossip.benchmarks.comparison.TimedNode;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;

/**
 * A Spring Boot application with the starter, bound to the loopback interface. The start
 * and stop calls are those of the whole application.
 */
public final class BootNode implements TimedNode {

	private final Place place;

	private ConfigurableApplicationContext application;

	private BootNode(Place place) {
		this.place = place;
	}

	/**
	 * Run the application.
	 * @param args see {@link Place}
	 * @throws Exception if standard input fails
	 */
	public static void main(String[] args) throws Exception {
		NodeProgram.run(args, BootNode::new);
	}

	@Override
	public void start() {
		this.application = SpringApplication.run(Beans.class,
				"--macula.gossip.node-name=" + this.place.name() + "@127.0.0.1", "--macula.gossip.interfaces=127.0.0.1",
				"--macula.gossip.port=" + this.place.basePort(),
				"--macula.gossip.distribution.epmd-port=" + this.place.basePort());
	}

	@Override
	public void stop() {
		this.application.close();
	}

	/**
	 * The configuration of the application.
	 */
	@EnableAutoConfiguration
	static class Beans implements SmartInitializingSingleton {

		/**
		 * Only the lifecycle beans, of which the node is one, start after this.
		 */
		@Override
		public void afterSingletonsInstantiated() {
			NodeProgram.say("node-starting");
		}

		@EventListener(ContextRefreshedEvent.class)
		void refreshed() {
			NodeProgram.say("node-started");
		}

		@EventListener
		void up(NodeUpEvent event) {
			NodeProgram.up(event.getNode().name().toString().split("@")[0]);
		}

		@EventListener
		void down(NodeDownEvent event) {
			NodeProgram.down(event.getNode().name().toString().split("@")[0]);
		}

	}

}
