package io.macula.gossip.service.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import org.jspecify.annotations.Nullable;

/**
 * Names for nodes that are given none: {@code application-pid@address}, with a number
 * behind the process id where one process has several nodes. Thread-safe.
 */
final class DefaultNodeNames {

	/**
	 * Stands for an application that has no name.
	 */
	private static final String ANONYMOUS = "application";

	/**
	 * Leaves room for the process id, a number and the longest address.
	 */
	private static final int MAX_APPLICATION_LENGTH = NodeName.MAX_LENGTH - 75;

	/**
	 * Room for the {@code @} and a number.
	 */
	private static final int COUNT_LENGTH = 8;

	/**
	 * In a container the first processes of each have the same ids, and with the host's
	 * network the containers have one address.
	 */
	private static final long CONTAINER_PROCESS_ID = 1;

	/**
	 * Suffixes have five hexadecimal digits.
	 */
	private static final int LEAST_SUFFIX = 0x10000;

	private static final int SUFFIXES = 0xF0000;

	private static final Path PROCESS_IDS = Path.of("/proc/self/ns/pid");

	/**
	 * The namespace of process ids that a Linux machine starts with (PROC_PID_INIT_INO).
	 */
	private static final String MACHINE_PROCESS_IDS = "pid:[4026531836]";

	private final Set<String> inUse = new HashSet<>();

	/**
	 * Return what the names of one application in this process begin with.
	 */
	static String base(@Nullable String application, long processId) {
		return base((application != null) ? application : ANONYMOUS, processId, PROCESS_IDS);
	}

	static String base(String application, long processId, Path processIds) {
		boolean unique = processId != CONTAINER_PROCESS_ID && areTheMachines(processIds);
		return fit(application) + "-" + (unique ? processId : randomSuffix());
	}

	/**
	 * Take a name that no other node of this process has, in whatever cluster and at
	 * whatever address: one EPMD knows them all by what is before the address.
	 */
	NodeName acquire(String base, InetAddress address) {
		return acquire(base, IpLiteral.withoutScope(address.getHostAddress()));
	}

	synchronized NodeName acquire(String base, String host) {
		// A host name can be longer than the address that the base leaves room for
		String fitting = base
			.substring(Math.max(0, base.length() + host.length() + COUNT_LENGTH - NodeName.MAX_LENGTH));
		String process = fitting;
		for (int count = 2; !this.inUse.add(process); count++) {
			process = fitting + "-" + count;
		}
		return new NodeName(process + "@" + host);
	}

	synchronized void release(NodeName name) {
		this.inUse.remove(name.localPart());
	}

	/**
	 * Say whether no other process of this machine has the same id: where that is not
	 * told there are no such namespaces.
	 */
	private static boolean areTheMachines(Path processIds) {
		try {
			return Files.readSymbolicLink(processIds).toString().equals(MACHINE_PROCESS_IDS);
		}
		catch (IOException | RuntimeException ex) {
			return true;
		}
	}

	// The time as well: copies of one checkpoint draw the same random numbers
	private static String randomSuffix() {
		int random = ThreadLocalRandom.current().nextInt() ^ (int) System.nanoTime();
		return Integer.toHexString(LEAST_SUFFIX + Math.floorMod(random, SUFFIXES));
	}

	private static String fit(String application) {
		String plain = application.replaceAll("[^A-Za-z0-9._-]+", "-");
		return plain.substring(0, Math.min(plain.length(), MAX_APPLICATION_LENGTH));
	}

}
