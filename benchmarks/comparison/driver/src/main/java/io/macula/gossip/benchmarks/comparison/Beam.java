package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The two systems that run on the BEAM, loaded from directories of compiled modules. Only
 * the small node programs of this benchmark are compiled here.
 */
final class Beam {

	private Beam() {
	}

	/**
	 * Return macula as a compared system.
	 * @param ebin the compiled modules of macula
	 * @param directory a temporary directory
	 */
	static ComparedSystem original(Path ebin, Path directory) {
		requireModules("--original", ebin, "macula_cluster_gossip");
		Path folder = directory.resolve("original");
		return system("original", "macula (Erlang)", () -> compile("erlc", "original_node.erl", ebin, folder),
				(name, port) -> List.of("erl", "-noshell", "-name", name, "-setcookie", "comparison", "-start_epmd",
						"false", "-pa", ebin.toString(), "-pa", folder.toString(), "-eval",
						"original_node:run(" + port + ")."));
	}

	/**
	 * Return libcluster as a compared system.
	 * @param ebin the compiled modules of libcluster
	 * @param directory a temporary directory
	 */
	static ComparedSystem libcluster(Path ebin, Path directory) {
		requireModules("--libcluster", ebin, "Elixir.Cluster.Supervisor", "Elixir.Cluster.Strategy.Gossip");
		Path folder = directory.resolve("libcluster");
		return system("libcluster", "libcluster (Elixir)", () -> compile("elixirc", "libcluster_node.ex", ebin, folder),
				(name, port) -> List.of("elixir", "--name", name, "--cookie", "comparison", "--erl",
						"-start_epmd false", "-pa", ebin.toString(), "-pa", folder.toString(), "-e",
						":libcluster_node.run(" + port + ")"));
	}

	private static void requireModules(String option, Path ebin, String... modules) {
		for (String module : modules) {
			if (!Files.isRegularFile(ebin.resolve(module + ".beam"))) {
				throw new IllegalArgumentException(
						"%s needs a directory of compiled modules (ebin), but %s has no %s.beam".formatted(option,
								ebin.toAbsolutePath(), module));
			}
		}
	}

	/**
	 * Each cluster has its own EPMD, so that no daemon outlives the run.
	 */
	private static ComparedSystem system(String key, String title, Runnable compile,
			BiFunction<String, Integer, List<String>> program) {
		ComparedSystem.Launcher launcher = (index, basePort) -> {
			compile.run();
			List<String> command = new ArrayList<>(List.of("env", "ERL_EPMD_PORT=" + basePort));
			command.addAll(program.apply("n" + index + "@127.0.0.1", basePort));
			return command;
		};
		return new ComparedSystem(key, title, launcher,
				(basePort) -> List.of("epmd", "-port", String.valueOf(basePort), "-address", "127.0.0.1"));
	}

	private static void compile(String compiler, String resource, Path ebin, Path folder) {
		if (Files.exists(folder)) {
			return;
		}
		try (InputStream source = Beam.class.getResourceAsStream(resource)) {
			Path file = Files.createDirectories(folder).resolve(resource);
			Files.copy(source, file);
			Process process = new ProcessBuilder(compiler, "-pa", ebin.toString(), "-o", folder.toString(),
					file.toString())
				.redirectErrorStream(true)
				.start();
			String output = new String(process.getInputStream().readAllBytes());
			if (process.waitFor() != 0) {
				throw new IOException(compiler + " failed: " + output);
			}
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException(ex.getMessage(), ex);
		}
	}

}
