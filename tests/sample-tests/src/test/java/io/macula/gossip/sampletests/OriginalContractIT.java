package io.macula.gossip.sampletests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract with {@code macula_cluster_gossip}: after a pause, a crash or a restart of
 * either side, both list exactly the live nodes, and the original's callback gets each
 * change once. The sample and a BEAM node share a virtual host, so that both can have
 * their default ports. Without a key, they link by {@code ~/.erlang.cookie}.
 */
@RequiresBeam
@Requires(Lan.Possible.class)
@Timeout(300)
class OriginalContractIT {

	private static final String BEAM = "app@10.77.0.1";

	private static final String WAITING_PROCESSES = "length([P || P <- processes(), process_info(P, current_function) =:= {current_function, {prim_eval, 'receive', 2}}])";

	private static final Duration PAUSE = Duration.ofSeconds(8);

	private final Lan lan = new Lan(1);

	private final List<ChildProcess> processes = new ArrayList<>();

	private final List<String> expectedCallbacks = new ArrayList<>();

	@TempDir
	private Path home;

	private ApplicationProcess sample;

	private String sampleName;

	private ChildProcess beam;

	@BeforeEach
	void startEpmd() throws IOException {
		Files.setPosixFilePermissions(Files.writeString(this.home.resolve(".erlang.cookie"), "chocolate"),
				PosixFilePermissions.fromString("r--------"));
		this.lan.run("exec", 1, "erlc", "-o", this.home,
				Project.ROOT.resolve("tests/fixtures/src/main/erlang/gossip_peer.erl"));
		run("epmd");
		await().ignoreExceptions().until(() -> this.lan.run("exec", 1, "epmd", "-names").contains("running"));
	}

	@AfterEach
	void close() {
		this.processes.forEach(ChildProcess::close);
		this.lan.close();
	}

	@ParameterizedTest(name = "secret \"{0}\"")
	@ValueSource(strings = { "", "hush" })
	void bothSidesShouldListExactlyTheLiveNodes(String secret) throws Exception {
		String[] settings = secret.isEmpty() ? new String[0] : new String[] { "--macula.gossip.secret=" + secret };
		startBeam(secret);
		startSample(settings);

		// The BEAM node may have dialled, and its silence counts only after an
		// announcement
		await().during(Duration.ofSeconds(4)).until(() -> this.sample.ask("connected").contains(BEAM));
		this.beam.signal("STOP");
		await().pollDelay(PAUSE).until(() -> this.sample.ask("connected"), "[]"::equals);
		this.beam.signal("CONT");
		this.expectedCallbacks.add("callback nodedown " + this.sampleName);
		assertLinked();

		this.sample.signal("STOP");
		await().pollDelay(PAUSE).until(this.sample::isAlive);
		this.sample.signal("CONT");
		assertBothListEachOther();

		for (List<String> restart : List.of(List.of("stop", "start"), List.of("close", "run"))) {
			this.sample.ask(restart.get(0));
			assertSampleIsDown();
			this.sample.ask(restart.get(1));
			assertLinked();
		}

		this.sample.kill();
		assertSampleIsDown();
		startSample(settings);

		this.beam.kill();
		await().until(() -> this.sample.ask("connected"), "[]"::equals);
		startBeam(secret);
		assertLinked();

		this.sample.terminate();
		assertSampleIsDown();
	}

	@Test
	void nodeWithAKeyAndAFixedNameShouldLinkAgainAfterARestart() throws Exception {
		String[] settings = { "--macula.gossip.secret=hush", "--macula.gossip.node-name=sample@10.77.0.1" };
		startBeam("hush");
		startSample(settings);
		this.sample.terminate();
		assertSampleIsDown();
		startSample(settings);
	}

	private void startSample(String... settings) throws Exception {
		List<String> command = new ArrayList<>(this.lan.command(1));
		command.addAll(ChildProcess.java("-Duser.home=" + this.home, RestartableSample.class.getName()));
		command.addAll(List.of(settings));
		this.sample = new ApplicationProcess(command);
		this.processes.add(this.sample);
		assertLinked();
	}

	private void startBeam(String secret) throws InterruptedException {
		String key = secret.isEmpty() ? "none" : "<<\"" + secret + "\">>";
		String cookie = secret.isEmpty() ? ""
				: "erlang:set_cookie(binary_to_atom(binary:encode_hex(crypto:mac(hmac, sha256, %s, \"macula-cookie\")))), "
					.formatted(key);
		this.beam = run("env", "HOME=" + this.home, "erl", "-noshell", "-name", BEAM, "-start_epmd", "false", "-pa",
				this.home.toString(), "-eval",
				cookie + "gossip_peer:start(macula, {230,1,1,251}, 45892, %s, {10,77,0,1}, 1).".formatted(key));
		this.beam.awaitLine("ready"::equals);
		this.expectedCallbacks.clear();
	}

	private void assertLinked() throws InterruptedException {
		this.sampleName = this.sample.ask("name");
		this.expectedCallbacks.add("callback nodeup " + this.sampleName);
		assertBothListEachOther();
	}

	private void assertBothListEachOther() {
		await().untilAsserted(() -> {
			assertThat(this.sample.ask("connected")).as(this.sample::log).isEqualTo("[" + BEAM + "]");
			assertOriginalLists("['" + this.sampleName + "']", 1);
		});
	}

	private void assertSampleIsDown() {
		this.expectedCallbacks.add("callback nodedown " + this.sampleName);
		await().untilAsserted(() -> assertOriginalLists("[]", 0));
	}

	private void assertOriginalLists(String nodes, int links) throws InterruptedException {
		assertThat(eval("gossip_peer:connected()")).as(this.beam::toString).isEqualTo(nodes);
		assertThat(this.beam.lines()).filteredOn((line) -> line.matches("(callback|ignored) node.*"))
			.isEqualTo(this.expectedCallbacks);
		assertThat(eval(WAITING_PROCESSES)).as("our processes on the BEAM node").isEqualTo(String.valueOf(links));
	}

	private String eval(String expression) throws InterruptedException {
		this.beam.writeLine(expression + ".");
		return this.beam.awaitLine((line) -> line.startsWith("=> ")).substring(3);
	}

	private ChildProcess run(String... command) {
		ChildProcess process = new ChildProcess(
				Stream.concat(this.lan.command(1).stream(), Stream.of(command)).toList());
		this.processes.add(process);
		return process;
	}

	private static ConditionFactory await() {
		return Awaitility.await().pollInterval(Duration.ofMillis(200));
	}

}
