package io.macula.gossip.contract.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs each {@link Workload} on two instances of plain Spring and on two with the
 * starter. The answers must be equal, and the starter may load 1.2 times as often, plus
 * two.
 */
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CacheParityContractIT {

	private final Cluster cluster = Cluster.onLoopback();

	private final Versions versions = new Versions();

	private final Owners owners = new Owners();

	private List<VersionedInstance> plain;

	private List<VersionedInstance> clustered;

	@BeforeAll
	void start() {
		VersionedInstance.Launcher alone = VersionedInstance.Launcher.with(List.of("macula.gossip.enabled=false"));
		this.plain = Stream.generate(() -> new VersionedInstance(alone, this.versions)).limit(2).toList();
		this.clustered = Stream.generate(() -> new VersionedInstance(this.cluster, this.versions)).limit(2).toList();
	}

	@AfterAll
	void stop() {
		this.cluster.close();
		this.plain.forEach((instance) -> instance.context.close());
		this.versions.close();
		this.owners.close();
	}

	Stream<Arguments> workloads() {
		return Stream.of(Workload.values())
			.flatMap((workload) -> VersionedInstance.SUBJECTS.stream()
				.filter(workload.stores)
				.map((subject) -> Arguments.of(workload, subject)));
	}

	@ParameterizedTest
	@MethodSource("workloads")
	void workloadShouldHaveTheAnswersAndTheLoadsOfPlainSpring(Workload workload, Subject subject,
			CapturedOutput output) {
		int start = output.length();
		Traffic expected = new Traffic(this.plain, subject, this.owners);
		Traffic actual = new Traffic(this.clustered, subject, this.owners);
		Stream.of(expected, actual)
			.map((traffic) -> CompletableFuture.runAsync(() -> traffic.run(workload), Load.NEW_THREAD))
			.toList()
			.forEach(CompletableFuture::join);
		System.out.printf("%s, %s: %d loads, and %d in plain Spring%n", workload, subject, actual.loads(),
				expected.loads());
		assertThat(actual.answers()).isNotEmpty().isEqualTo(expected.answers());
		assertThat(actual.loads()).as("loads").isLessThanOrEqualTo((int) (1.2 * expected.loads()) + 2);
		// The manual explains this warning, which every application with a reactive
		// transaction manager can get
		assertThat(Warnings.in(output.toString().substring(start)))
			.allMatch((line) -> line.contains("was sent at once"));
	}

}
