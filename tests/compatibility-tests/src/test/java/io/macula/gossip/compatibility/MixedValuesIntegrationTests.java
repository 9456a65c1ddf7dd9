package io.macula.gossip.compatibility;

import java.io.File;
import java.nio.file.Path;
import java.util.List;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.LoopbackApplications;
import io.macula.gossip.testing.Project;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sends the samples of the value contract between Spring Boot 3.5 and the newest version.
 * The manual names each one that arrives differently than within one version.
 */
@Timeout(300)
class MixedValuesIntegrationTests {

	private static final String APPLICATION = "io.macula.gossip.contract.value.ValueApplication";

	private static final Path SAMPLES = Project.ROOT.resolve("tests/contract-tests/target/test-classes");

	private final List<String> cluster = new LoopbackApplications().common();

	@Test
	void onlyTheDocumentedValuesShouldDiffer() throws InterruptedException {
		Differences differences = exchange();
		assertThat(names(differences.from3To4())).containsExactly("EnumValues.OwnToString",
				"EnumValues.OwnToStringKeys", "Beans.OnlyBuilder", "FinalFields.Payer");
		assertThat(names(differences.from4To3())).containsExactly("Records.Problem", "EnumValues.PlainMonth",
				"EnumValues.December", "EnumValues.OwnToString", "EnumValues.OwnToStringKeys",
				"FinalFields.ConstantKind", "FinalFields.ConstantStatus", "FinalFields.Payer");
		assertThat(differences.from3To4()).contains("EnumValues.OwnToString: refused", "Beans.OnlyBuilder: refused");
		assertThat(differences.from4To3()).contains("EnumValues.PlainMonth: PlainMonth[month=Month(APRIL)]",
				"EnumValues.December: refused", "EnumValues.OwnToString: refused", "FinalFields.Payer: refused");
	}

	@Test
	void withTheDefaultsOfJackson2EnumsShouldNotDiffer() throws InterruptedException {
		Differences differences = exchange("--spring.jackson.use-jackson2-defaults=true",
				"--spring.jackson.mapper.detect-parameter-names=true");
		assertThat(names(differences.from3To4())).containsExactly("Beans.OnlyBuilder");
		assertThat(names(differences.from4To3())).containsExactly("Records.Problem");
	}

	private static List<String> names(List<String> differences) {
		return differences.stream().map((line) -> line.substring(0, line.indexOf(':'))).distinct().toList();
	}

	private Differences exchange(String... onBoot4) throws InterruptedException {
		List<String> command3 = ApplicationProcess
			.javaWith(System.getProperty("java.class.path") + File.pathSeparator + SAMPLES, APPLICATION);
		List<String> command4 = ApplicationProcess.javaWith(Build.CURRENT.jar("sample-app").toString(),
				"-Dloader.path=" + SAMPLES, "-Dloader.main=" + APPLICATION,
				"org.springframework.boot.loader.launch.PropertiesLauncher");
		command4.addAll(List.of(onBoot4));
		try (ApplicationProcess boot3 = start("boot3", command3); ApplicationProcess boot4 = start("boot4", command4)) {
			Awaitility.await().until(() -> boot3.ask("links").equals("1") && boot4.ask("links").equals("1"));
			return new Differences(send(boot3, boot4.name() + " boot4"), send(boot4, boot3.name() + " boot3"));
		}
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

	private record Differences(List<String> from3To4, List<String> from4To3) {
	}

}
