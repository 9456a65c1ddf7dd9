package io.macula.gossip.benchmarks.comparison;

import java.util.List;

/**
 * A system, or a variant of one.
 *
 * @param key its name on the command line and in files of samples
 * @param title its name in the table
 * @param launcher tells how to start its nodes
 * @param beside tells the command of what must be running beside the nodes and listens at
 * the cluster's base port; none for most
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
	 * Tells the command of a node.
	 */
	interface Launcher {

		List<String> command(int index, int basePort);

	}

	/**
	 * Starts the process of a node.
	 */
	interface Starter {

		NodeProcess start(String name, List<String> command);

	}

	/**
	 * Tells the command of what runs beside the nodes.
	 */
	interface Beside {

		List<String> command(int basePort);

	}

}
