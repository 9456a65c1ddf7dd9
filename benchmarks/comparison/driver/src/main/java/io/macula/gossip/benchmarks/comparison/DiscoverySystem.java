package io.macula.gossip.benchmarks.comparison;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A system of the discovery benchmark. All systems run the same application classes.
 *
 * @param key its name on the command line
 * @param title its name in the table
 * @param rounds how often a full run repeats the scenario
 * @param classPath the class path of the applications
 * @param properties their system properties
 * @param registry the system properties of the Eureka server; empty if there is no server
 */
record DiscoverySystem(String key, String title, int rounds, Supplier<ClassPath> classPath, List<String> properties,
		List<String> registry) {

	/** The port at which Eureka's clients look for the server by default. */
	static final int REGISTRY_PORT = 8761;

	private static final String HOST = "-Deureka.instance.hostname=localhost";

	private static final String SECRET = "-Dmacula.gossip.secret=secret-of-the-discovery-benchmark";

	static final DiscoverySystem OURS = new DiscoverySystem("ours", "ours, with a secret and encryption=off", 3,
			() -> ClassPath.of("discovery"), List.of(SECRET, "-Dmacula.gossip.distribution.encryption=off"), List.of());

	static final DiscoverySystem OURS_ENCRYPTED = new DiscoverySystem("ours-tls", "ours, encrypted", 3,
			() -> ClassPath.of("discovery"), List.of(SECRET), List.of());

	static final DiscoverySystem EUREKA_TUNED = new DiscoverySystem("eureka-tuned", "Eureka, tuned", 3,
			DiscoverySystem::eurekaClassPath,
			List.of(HOST, "-Deureka.client.registry-fetch-interval-seconds=1",
					"-Deureka.client.instance-info-replication-interval-seconds=1",
					"-Deureka.client.initial-instance-info-replication-interval-seconds=1",
					"-Deureka.instance.lease-renewal-interval-in-seconds=1",
					"-Deureka.instance.lease-expiration-duration-in-seconds=3",
					"-Dspring.cloud.loadbalancer.cache.ttl=1s"),
			List.of(HOST, "-Deureka.server.eviction-interval-timer-in-ms=1000",
					"-Deureka.server.use-read-only-response-cache=false",
					"-Deureka.server.enable-self-preservation=false"));

	/** One round, because it takes about five minutes. */
	static final DiscoverySystem EUREKA = new DiscoverySystem("eureka", "Eureka, defaults", 1,
			DiscoverySystem::eurekaClassPath, List.of(HOST), List.of(HOST));

	static final List<DiscoverySystem> ALL = List.of(OURS, OURS_ENCRYPTED, EUREKA_TUNED, EUREKA);

	static DiscoverySystem of(String key) {
		return ALL.stream()
			.filter((system) -> system.key.equals(key))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("Unknown system '%s'".formatted(key)));
	}

	private static ClassPath eurekaClassPath() {
		ClassPath applications = ClassPath.of("discovery").without((jar) -> !jar.startsWith("comparison-discovery"));
		return new ClassPath(
				Stream.concat(applications.jars().stream(), ClassPath.of("eureka-client").jars().stream()).toList());
	}

	List<String> command(String application, int port) {
		String mainClass = getClass().getPackageName() + ".discovery." + application;
		return new JavaProgram(this.classPath, mainClass, jvmOptions(this.properties), List.of()).command(0, port);
	}

	List<String> registryCommand() {
		return JavaProgram.of("eureka-server", "eureka.EurekaRegistry")
			.withJvmOptions(jvmOptions(this.registry).toArray(String[]::new))
			.command(0, REGISTRY_PORT);
	}

	/**
	 * Limit every JVM to the C1 compiler. Otherwise compilation in up to five new JVMs
	 * saturates two cores, and the times measure that.
	 */
	private static List<String> jvmOptions(List<String> properties) {
		return Stream.concat(Stream.of("-XX:TieredStopAtLevel=1"), properties.stream()).toList();
	}

}
