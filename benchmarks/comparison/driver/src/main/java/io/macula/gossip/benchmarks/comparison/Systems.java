package io.macula.gossip.benchmarks.comparison;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The systems of the membership comparison.
 */
final class Systems {

	/** An empty program, as the baseline for resource use. */
	static final ComparedSystem IDLE = new ComparedSystem("idle", "idle JVM", JavaProgram.of("bare", "IdleNode"));

	private static final Map<String, String> MODULES = new TreeMap<>(Map.of("ours", "boot", "Hazelcast", "hazelcast",
			"JGroups", "jgroups", "ScaleCube Cluster", "scalecube", "Pekko Cluster", "pekko"));

	private Systems() {
	}

	/**
	 * Return the systems that the options select.
	 * @param options the selection, and the paths of external systems
	 * @param directory a temporary directory for compiled modules and data
	 */
	static List<ComparedSystem> all(Options options, Path directory) {
		List<ComparedSystem> systems = new ArrayList<>(ours());
		systems.add(java("jgroups", "JGroups", "jgroups.JGroupsNode"));
		systems.add(java("jgroups-boot", "JGroups, in Spring Boot", "jgroups.boot.JGroupsBootNode"));
		systems.add(java("hazelcast", "Hazelcast", "hazelcast.HazelcastNode"));
		systems.add(java("scalecube", "ScaleCube Cluster", "scalecube.ScaleCubeNode"));
		systems.add(java("pekko", "Pekko Cluster", "pekko.PekkoNode"));
		if (options.has("--consul")) {
			systems.add(ConsulAgent.system(options.path("--consul"), directory));
		}
		if (options.has("--original")) {
			systems.add(Beam.original(options.path("--original"), directory));
		}
		if (options.has("--libcluster")) {
			systems.add(Beam.libcluster(options.path("--libcluster"), directory));
		}
		List<String> keys = systems.stream().map(ComparedSystem::key).toList();
		options.only().stream().filter((key) -> !keys.contains(key)).findFirst().ifPresent((key) -> {
			throw new IllegalArgumentException("Unknown system '%s'; available: %s".formatted(key, keys));
		});
		return systems.stream()
			.filter((system) -> options.only().isEmpty() || options.only().contains(system.key()))
			.toList();
	}

	private static List<ComparedSystem> ours() {
		JavaProgram bare = JavaProgram.of("bare", "bare.BareNode");
		JavaProgram boot = JavaProgram.of("boot", "boot.BootNode");
		return List.of(new ComparedSystem("ours", "ours", bare),
				new ComparedSystem("ours-boot", "ours, in Spring Boot", boot));
	}

	static List<ComparedSystem> withIdle(List<ComparedSystem> systems) {
		return Stream.concat(systems.stream(), Stream.of(IDLE)).toList();
	}

	private static ComparedSystem java(String module, String title, String mainClass) {
		return new ComparedSystem(module, title, JavaProgram.of(module, mainClass));
	}

	/**
	 * Print the number and size of the jars that each system adds to a Spring MVC
	 * application.
	 */
	static void printJars() {
		ClassPath web = ClassPath.of("boot-web");
		ClassPath application = web.without((jar) -> jar.startsWith("macula-gossip"));
		Table table = new Table("system", "jars", "MB");
		MODULES.forEach((title, module) -> {
			ClassPath brought = ClassPath.of(module).beyond(application);
			table.row(title, brought.jars().size(), brought.megabytes());
		});
	}

	/**
	 * Return the versions of the compared libraries, taken from their jar names.
	 */
	static String versions() {
		return String.join(", ", "JGroups " + ClassPath.of("jgroups").version("jgroups"),
				"Hazelcast " + ClassPath.of("hazelcast").version("hazelcast"),
				"ScaleCube " + ClassPath.of("scalecube").version("scalecube-cluster"),
				"Pekko " + ClassPath.of("pekko").version("pekko-cluster-typed_2.13"),
				"Spring Boot " + ClassPath.of("boot").version("spring-boot"));
	}

}
