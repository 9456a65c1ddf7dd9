package io.macula.gossip.test;

import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.concurrent.Teardown;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * One instance of a {@link GossipTestCluster}.
 *
 * @param context the application's context
 * @param started the contexts that were started for it, which include its parents, the
 * newest first
 */
record TestInstance(ConfigurableApplicationContext context, List<ConfigurableApplicationContext> started) {

	/**
	 * An initializer on the builder would miss its parents, and their node would join the
	 * real network.
	 */
	static TestInstance start(SpringApplicationBuilder builder, String[] arguments, LoopbackNetwork network) {
		List<ConfigurableApplicationContext> started = new ArrayList<>();
		SpringApplicationRunListener listener = new SpringApplicationRunListener() {

			@Override
			public void contextPrepared(ConfigurableApplicationContext context) {
				started.add(0, context);
				new TestInstanceInitializer(network).initialize(context);
			}

		};
		try {
			return new TestInstance(SpringApplication.withHook((application) -> listener, () -> builder.run(arguments)),
					started);
		}
		catch (RuntimeException | Error ex) {
			Teardown.after(ex, () -> close(started));
			throw ex;
		}
	}

	void close() {
		close(this.started);
	}

	private static void close(List<ConfigurableApplicationContext> contexts) {
		Teardown.run(contexts.stream().<Runnable>map((context) -> context::close).toArray(Runnable[]::new));
	}

}
