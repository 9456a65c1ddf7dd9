package io.macula.gossip.benchmarks.comparison;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;

import com.sun.management.OperatingSystemMXBean;

/**
 * The main loop of a JVM that holds a {@link Mesh}. Its CPU time leaves out this thread,
 * which starts and stops the nodes.
 */
public final class MeshProgram {

	private MeshProgram() {
	}

	/**
	 * Obey commands until standard input ends.
	 * @param mesh the mesh, without nodes
	 * @throws Exception if the system fails
	 */
	public static void run(Mesh mesh) throws Exception {
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			String[] words = line.split(" ");
			NodeProgram.say(words[0] + " " + obey(mesh, words));
		}
		// Without the shutdown hooks, which would stop each node
		Runtime.getRuntime().halt(0);
	}

	private static Object obey(Mesh mesh, String[] words) throws Exception {
		return switch (words[0]) {
			case "add" -> {
				mesh.add();
				yield true;
			}
			case "stop" -> {
				mesh.stop(Integer.parseInt(words[1]));
				yield true;
			}
			case "complete" -> mesh.isComplete(Integer.parseInt(words[1]));
			case "cpu" -> ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime()
					- ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
			default -> mesh.events();
		};
	}

}
