package io.macula.gossip.benchmarks.comparison;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The systems of the membership comparison.
 */
final class Systems {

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
		systems.add(jgroupsInBoot());
		systems.addAll(systems.stream()
			.filter((system) -> List.of("ours-secret", "jgroups-boot").contains(system.key()))
			.map((system) -> new ComparedSystem(system.key() + "-cds", system.title() + ", with CDS",
					new ClassArchive(system.launcher())))
			.toList());
		systems.add(java("hazelcast", "Hazelcast", "hazelcast.HazelcastNode"));
		systems.add(java("scalecube", "ScaleCube Cluster", "scalecube.ScaleCubeNode"));
		systems.add(java("pekko", "Pekko Cluster", "pekko.PekkoNode"));
		if (options.only().contains("baseline")) {
			systems.add(new ComparedSystem("baseline", "baseline, in Spring Boot, with a secret",
					nodeWithASecret().withBaseline()));
		}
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
				new ComparedSystem("ours-boot", "ours, in Spring Boot", boot), oursWithASecret());
	}

	static ComparedSystem oursWithASecret() {
		return new ComparedSystem("ours-secret", "ours, in Spring Boot, with a secret", nodeWithASecret());
	}

	private static JavaProgram nodeWithASecret() {
		return JavaProgram.of("boot", "boot.BootNode").withJvmOptions("-Dmacula.gossip.secret=comparison");
	}

	static ComparedSystem jgroupsInBoot() {
		return java("jgroups-boot", "JGroups, in Spring Boot", "jgroups.boot.JGroupsBootNode");
	}

	private static ComparedSystem java(String module, String title, String mainClass) {
		return new ComparedSystem(module, title, JavaProgram.of(module, mainClass));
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
