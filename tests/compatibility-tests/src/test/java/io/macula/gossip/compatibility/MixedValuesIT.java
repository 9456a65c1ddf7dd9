package io.macula.gossip.compatibility;

import java.io.File;
import java.nio.file.Path;
import java.util.List;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.LoopbackApplications;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sends the samples of the value contract between Spring Boot 3.5 and the newest version,
 * and between the baseline and this version. The manual names each one that arrives
 * differently than within one version.
 */
@Timeout(300)
@Tag("slow")
class MixedValuesIT {

	private static final String APPLICATION = "io.macula.gossip.contract.value.ValueApplication";

	private static final Path SAMPLES = Project.ROOT.resolve("tests/contract-tests/target/test-classes");

	private final List<String> cluster = new LoopbackApplications().common();

	@Test
	void onlyTheDocumentedValuesShouldDiffer() throws InterruptedException {
		Differences differences = exchange(ApplicationProcess
			.javaWith(System.getProperty("java.class.path") + File.pathSeparator + SAMPLES, APPLICATION));
		assertThat(names(differences.toCurrent())).containsExactly("Beans.OnlyBuilder", "FinalFields.Payer");
		assertThat(names(differences.fromCurrent())).containsExactly("Records.Problem", "FinalFields.ConstantKind",
				"FinalFields.ConstantStatus", "FinalFields.Payer");
	}

	@Test
	@Requires(Baseline.class)
	void valuesShouldArriveAsWellAsBetweenNodesOfTheBaseline() throws InterruptedException {
		Differences differences = exchange(onBoot4(Build.BASELINE));
		// Each process keeps its own random id in this sample
		assertThat(names(differences.toCurrent())).containsExactly("FinalFields.Payer");
		assertThat(names(differences.fromCurrent())).containsExactly("FinalFields.Payer");
	}

	private static List<String> names(List<String> differences) {
		return differences.stream().map((line) -> line.substring(0, line.indexOf(':'))).distinct().toList();
	}

	private Differences exchange(List<String> command) throws InterruptedException {
		try (ApplicationProcess other = start("other", command);
				ApplicationProcess current = start("current", onBoot4(Build.CURRENT))) {
			Awaitility.await().until(() -> other.ask("links").equals("1") && current.ask("links").equals("1"));
			return new Differences(send(other, current.name() + " current"), send(current, other.name() + " other"));
		}
	}

	private static List<String> onBoot4(Build build) {
		return ApplicationProcess.javaWith(build.jar("sample-app").toString(), "-Dloader.path=" + SAMPLES,
				"-Dloader.main=" + APPLICATION, "org.springframework.boot.loader.launch.PropertiesLauncher");
	}

	private ApplicationProcess start(String name, List<String> command) {
		this.cluster.forEach((property) -> command.add("--" + property));
		command.addAll(List.of("--spring.application.name=" + name, "--spring.main.web-application-type=none",
				"--macula.gossip.failure-detection.probe-timeout=30s"));
		return new ApplicationProcess(command);
	}

	private static List<String> send(ApplicationProcess sender, String receiver) throws InterruptedException {
		assertThat(Integer.parseInt(sender.ask("send " + receiver))).as("the number of samples").isGreaterThan(100);
		return sender.printed("differs");
	}

	private record Differences(List<String> toCurrent, List<String> fromCurrent) {
	}

}
