package io.macula.gossip.beam;

import java.io.IOException;

import io.macula.gossip.beam.PhoenixPubSubIT.Listeners;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/**
 * An application with Phoenix listeners. It runs in a child process, so that a test can
 * suspend the whole JVM. The command-line argument is a comma-separated list of
 * properties.
 */
public final class ListenerProgram {

	private ListenerProgram() {
	}

	public static void main(String[] args) throws IOException {
		new SpringApplicationBuilder(Listeners.class).web(WebApplicationType.NONE)
			.properties(args[0].split(","))
			.run("--macula.gossip.auto-startup=true");
		System.out.println("started");
		System.in.read();
	}

}
