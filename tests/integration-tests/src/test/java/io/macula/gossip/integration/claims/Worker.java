package io.macula.gossip.integration.claims;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipRevokedEvent;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * An application that runs {@link Exports}, and answers questions from standard input.
 */
@EnableAutoConfiguration
@EnableScheduling
@Import(Exports.class)
public class Worker {

	/**
	 * A test can hold the advisory lock of an item, to stop the worker there.
	 */
	@Bean
	Exports.Source source(JdbcClient jdbc) {
		return (export, item) -> jdbc.sql("SELECT 'line' FROM pg_advisory_xact_lock_shared(1, ?)")
			.param(item)
			.query(String.class)
			.single();
	}

	@EventListener(LeadershipRevokedEvent.class)
	void revoked() {
		System.out.println("> revoked now");
	}

	public static void main(String[] arguments) {
		ApplicationContext context = SpringApplication.run(Worker.class, arguments);
		GossipClusterService cluster = context.getBean(GossipClusterService.class);
		Leadership leadership = context.getBean(Leadership.class);
		System.out.println("> started " + cluster.getNodeName());
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
			.map((question) -> switch (question) {
				case "members" -> cluster.getTrustedNodes().size();
				case "leader" -> leadership.getLeader().map(NodeName::value).orElse("none");
				case "working" -> isWorking();
				default -> throw new IllegalArgumentException(question);
			})
			.forEach((answer) -> System.out.println("> = " + answer));
	}

	private static boolean isWorking() {
		return Thread.getAllStackTraces()
			.values()
			.stream()
			.flatMap(Stream::of)
			.anyMatch((frame) -> frame.getClassName().equals(Exports.class.getName()));
	}

}
