package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

import com.sun.management.ThreadMXBean;

/**
 * The main loop of every node. It runs the commands {@code start}, {@code stop},
 * {@code allocated} and {@code heap} until standard input ends. It prints each event as a
 * line with {@code @}, the time and the event. The time is {@link System#nanoTime()}, on
 * Linux the monotonic clock that all processes of a machine share. It loads few classes,
 * so that the measured system starts in a cold JVM.
 */
public final class NodeProgram {

	private static final Set<String> seen = ConcurrentHashMap.newKeySet();

	private NodeProgram() {
	}

	/**
	 * Run a node until standard input ends.
	 * @param args the arguments of the process
	 * @param system creates the node without starting it
	 * @throws Exception if the system fails
	 */
	public static void run(String[] args, Factory system) throws Exception {
		TimedNode node = system.create(Place.of(args));
		say("ready");
		for (String command = read(); !command.isEmpty(); command = read()) {
			if (command.equals("heap")) {
				say("heap " + usedHeap());
				continue;
			}
			if (command.equals("allocated")) {
				ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
				say("allocated " + LongStream.of(threads.getThreadAllocatedBytes(threads.getAllThreadIds())).sum());
				continue;
			}
			say(command);
			if (command.equals("start")) {
				node.start();
				say("started");
			}
			else {
				node.stop();
				say("stopped");
			}
		}
		System.exit(0);
	}

	/**
	 * Return the heap in use after garbage collection.
	 * @return the size in bytes
	 */
	public static long usedHeap() {
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		for (int i = 0; i < 3; i++) {
			memory.gc();
		}
		return memory.getHeapMemoryUsage().getUsed();
	}

	/**
	 * Report that another node is up.
	 * @param node its name
	 */
	public static void up(String node) {
		say("up ".concat(node));
	}

	/**
	 * Report that another node is down.
	 * @param node its name
	 */
	public static void down(String node) {
		say("down ".concat(node));
	}

	/**
	 * Report the changes in a member list, for systems that provide only whole views.
	 * @param nodes the names of all members except this node
	 */
	public static synchronized void sees(Collection<String> nodes) {
		for (String node : nodes) {
			if (seen.add(node)) {
				up(node);
			}
		}
		for (String node : seen) {
			if (!nodes.contains(node)) {
				seen.remove(node);
				down(node);
			}
		}
	}

	/**
	 * Report an event with the current time.
	 * @param what the event
	 */
	public static void say(String what) {
		String time = Long.toString(System.nanoTime());
		// Avoid +, whose first use in a process takes about 10 ms
		System.out.println("@".concat(time).concat(" ").concat(what));
	}

	/**
	 * Wait for the next command.
	 * @return the command; empty when standard input has ended
	 * @throws IOException if standard input fails
	 */
	private static String read() throws IOException {
		byte[] line = new byte[100];
		int length = Math.max(0, System.in.read(line));
		return new String(line, 0, length).trim();
	}

	/**
	 * Creates a node, doing all the set-up that is possible before its start call.
	 */
	public interface Factory {

		/**
		 * Create the node.
		 * @param place the node's index, ports and options
		 * @return the node
		 * @throws Exception if the system fails
		 */
		TimedNode create(Place place) throws Exception;

	}

}
