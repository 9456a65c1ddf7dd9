package io.macula.gossip.sampletests;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.sample.SampleApplication;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Runs the sample, and restarts its service or its context on command.
 */
public final class RestartableSample {

	private static ConfigurableApplicationContext context;

	private RestartableSample() {
	}

	public static void main(String[] args) {
		run(args);
		System.out.println("> started " + service().getNodeName());
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
			.forEach((command) -> System.out.println("> = " + answer(command, args)));
	}

	private static void run(String[] args) {
		context = SpringApplication.run(SampleApplication.class, args);
	}

	private static Object answer(String command, String[] args) {
		switch (command) {
			case "stop" -> service().stop();
			case "start" -> service().start();
			case "close" -> context.close();
			case "run" -> run(args);
			case "name" -> {
				return service().getNodeName();
			}
			default -> {
				return service().getConnected();
			}
		}
		return "ok";
	}

	private static GossipClusterService service() {
		return context.getBean(GossipClusterService.class);
	}

}
