package io.macula.gossip.benchmarks.comparison.boot;

import java.util.List;

import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;
import io.macula.gossip.benchmarks.comparison.TimedNode;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * An application without cluster code. It runs with or without the starter.
 */
public final class Application implements TimedNode {

	private ConfigurableApplicationContext application;

	private Application() {
	}

	/**
	 * Run the application.
	 * @param args see {@link Place}
	 * @throws Exception if standard input fails
	 */
	public static void main(String[] args) throws Exception {
		NodeProgram.run(args, (place) -> new Application());
	}

	@Override
	public void start() {
		SpringApplication application = new SpringApplication(Beans.class);
		for (int i = 0; i < Integer.getInteger("beans", 0); i++) {
			application.addPrimarySources(List.of(ClassUtils.resolveClassName("generated.Bean" + i, null)));
		}
		this.application = application.run();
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

	}

}
