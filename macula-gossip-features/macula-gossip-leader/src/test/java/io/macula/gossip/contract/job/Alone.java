package io.macula.gossip.contract.job;

import java.util.stream.Stream;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.StringUtils;

/**
 * The ways to run an application without a cluster.
 */
enum Alone {

	PLAIN_SPRING("macula.gossip.enabled=false",
			"spring.autoconfigure.exclude=${contract.exclude},io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration"),

	/**
	 * Standalone mode. The {@code interfaces} property is a safeguard: if a bug makes the
	 * node use the network anyway, it uses only the loopback interface.
	 */
	STANDALONE("macula.gossip.standalone=true", "macula.gossip.interfaces=127.0.0.1");

	private final String[] properties;

	Alone(String... properties) {
		this.properties = properties;
	}

	ConfigurableApplicationContext start(Class<?> source, Scheduler scheduler, String... further) {
		return start(source, scheduler::register, StringUtils.addStringToArray(further, scheduler.property));
	}

	ConfigurableApplicationContext start(Class<?> source,
			ApplicationContextInitializer<GenericApplicationContext> beans, String... further) {
		return new SpringApplicationBuilder(source).initializers(beans)
			.run(Stream.of(this.properties, further).flatMap(Stream::of).map("--"::concat).toArray(String[]::new));
	}

}
