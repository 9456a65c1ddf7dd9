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
 * Generates default node names of the form {@code application-pid@address}. A counter
 * follows the process id if one process runs several nodes. Thread-safe.
 */
final class DefaultNodeNames {

	/**
	 * Used when the application has no name.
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
	 * Process ids repeat across containers, and containers on the host's network also
	 * share an address.
	 */
	private static final long CONTAINER_PROCESS_ID = 1;

	/**
	 * Suffixes have five hexadecimal digits.
	 */
	private static final int MIN_SUFFIX = 0x10000;

	private static final int SUFFIXES = 0xF0000;

	private static final Path PID_NAMESPACE_LINK = Path.of("/proc/self/ns/pid");

	/**
	 * The initial PID namespace of a Linux host (PROC_PID_INIT_INO).
	 */
	private static final String HOST_PID_NAMESPACE = "pid:[4026531836]";

	private final Set<String> inUse = new HashSet<>();

	/**
	 * Return the prefix of an application's node names in this process.
	 */
	static String base(@Nullable String application, long processId) {
		return base((application != null) ? application : ANONYMOUS, processId, PID_NAMESPACE_LINK);
	}

	static String base(String application, long processId, Path pidNamespaceLink) {
		boolean unique = processId != CONTAINER_PROCESS_ID && isHostPidNamespace(pidNamespaceLink);
		return sanitize(application) + "-" + (unique ? processId : randomSuffix());
	}

	/**
	 * Reserve a name that no other node in this process uses, regardless of cluster and
	 * address. They all share one EPMD, which identifies a node by the local part of its
	 * name.
	 */
	NodeName acquire(String base, InetAddress address) {
		return acquire(base, IpLiteral.withoutScope(address.getHostAddress()));
	}

	synchronized NodeName acquire(String base, String host) {
		// A host name can be longer than the address that the base leaves room for
		String truncated = base
			.substring(Math.max(0, base.length() + host.length() + COUNT_LENGTH - NodeName.MAX_LENGTH));
		String process = truncated;
		for (int count = 2; !this.inUse.add(process); count++) {
			process = truncated + "-" + count;
		}
		return new NodeName(process + "@" + host);
	}

	synchronized void release(NodeName name) {
		this.inUse.remove(name.localPart());
	}

	/**
	 * Return whether this process is in the host's PID namespace, so that its id is
	 * unique on the machine. A system that does not expose the namespace is assumed to
	 * have none.
	 */
	private static boolean isHostPidNamespace(Path pidNamespaceLink) {
		try {
			return Files.readSymbolicLink(pidNamespaceLink).toString().equals(HOST_PID_NAMESPACE);
		}
		catch (IOException | RuntimeException ex) {
			return true;
		}
	}

	// Mixes in the time, because processes restored from one checkpoint generate the same
	// random numbers
	private static String randomSuffix() {
		int random = ThreadLocalRandom.current().nextInt() ^ (int) System.nanoTime();
		return Integer.toHexString(MIN_SUFFIX + Math.floorMod(random, SUFFIXES));
	}

	private static String sanitize(String application) {
		String plain = application.replaceAll("[^A-Za-z0-9._-]+", "-");
		return plain.substring(0, Math.min(plain.length(), MAX_APPLICATION_LENGTH));
	}

}
