package io.macula.gossip.benchmarks.comparison;

import java.util.ArrayList;
import java.util.List;

/**
 * A system, or a variant of one.
 *
 * @param key its name on the command line and in files of samples
 * @param title its name in the table
 * @param launcher provides the command line of a node
 * @param beside provides the command line of a supporting process, such as EPMD, that
 * listens on the cluster's base port; empty for most systems
 * @param starter starts the process of a node
 */
record ComparedSystem(String key, String title, Launcher launcher, Beside beside, Starter starter) {

	ComparedSystem(String key, String title, Launcher launcher) {
		this(key, title, launcher, (basePort) -> List.of());
	}

	ComparedSystem(String key, String title, Launcher launcher, Beside beside) {
		this(key, title, launcher, beside, NodeProcess::new);
	}

	NodeProcess launch(int index, int basePort) {
		return this.starter.start("n" + index, this.launcher.command(index, basePort));
	}

	/**
	 * Provides the command line of a node.
	 */
	interface Launcher {

		List<String> command(int index, int basePort);

		/**
		 * Return a launcher with further options, for a command that starts a JVM.
		 */
		default Launcher adding(String... jvmOptions) {
			return (index, basePort) -> {
				List<String> command = new ArrayList<>(command(index, basePort));
				command.addAll(1, List.of(jvmOptions));
				return command;
			};
		}

	}

	/**
	 * Starts the process of a node.
	 */
	interface Starter {

		NodeProcess start(String name, List<String> command);

	}

	/**
	 * Provides the command line of a supporting process.
	 */
	interface Beside {

		List<String> command(int basePort);

	}

}
