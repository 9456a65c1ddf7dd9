package io.macula.gossip.benchmarks.comparison;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The command line of a Java node. It uses the driver's JDK, with only the given options.
 *
 * @param classPath its class path, resolved lazily
 * @param mainClass its main class
 * @param jvmOptions options for the JVM
 * @param options options for the node
 */
record JavaProgram(Supplier<ClassPath> classPath, String mainClass, List<String> jvmOptions,
		List<String> options) implements ComparedSystem.Launcher {

	static JavaProgram of(String module, String mainClass, String... options) {
		return new JavaProgram(() -> ClassPath.of(module), JavaProgram.class.getPackageName() + "." + mainClass,
				List.of(), List.of(options));
	}

	JavaProgram withJvmOptions(String... jvmOptions) {
		return new JavaProgram(this.classPath, this.mainClass, List.of(jvmOptions), this.options);
	}

	JavaProgram withoutStarter() {
		return new JavaProgram(() -> this.classPath.get().without((jar) -> jar.startsWith("macula-gossip")),
				this.mainClass, this.jvmOptions, this.options);
	}

	JavaProgram withBaseline() {
		return new JavaProgram(() -> this.classPath.get().withBaseline(), this.mainClass, this.jvmOptions,
				this.options);
	}

	@Override
	public List<String> command(int index, int basePort) {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(this.jvmOptions);
		command.addAll(List.of("-cp", this.classPath.get().toString(), this.mainClass, String.valueOf(index),
				String.valueOf(basePort)));
		command.addAll(this.options);
		return command;
	}

}
