package io.macula.gossip.contract.safety;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that without a key, other machines take part in membership only.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class OpenClusterContractIT {

	private static final String LEADER = "leader.enabled=true";

	private static final String TRUSTING = "trust-open-cluster=true";

	private static Lan lan;

	private static ApplicationProcess here;

	private static ApplicationProcess there;

	@BeforeAll
	static void createHosts() {
		lan = new Lan(2);
		here = application(1);
		there = application(2);
	}

	@AfterAll
	static void deleteHosts() {
		here.close();
		there.close();
		lan.close();
	}

	@Test
	void messageShouldNotCrossMachinesInEitherDirection() throws Exception {
		link(List.of(), List.of(TRUSTING));
		int handled = here.printed("handled").size() + there.printed("handled").size();
		assertThat(here.ask("send")).isEqualTo("false");
		assertThat(there.ask("send")).isEqualTo("true");
		assertThat(here.ask("call echo")).contains("failed", "macula.gossip.secret");
		assertThat(there.ask("call echo")).contains("failed", "macula.gossip.secret");
		assertThat(here.printed("handled").size() + there.printed("handled").size()).isEqualTo(handled);
		Awaitility.await()
			.untilAsserted(() -> assertThat(here.log())
				.containsPattern("refused a message from .* to 'echo'.*macula.gossip.secret"));
	}

	@Test
	void ownHandlerOfTheStarterShouldNotAnswerAnotherMachine() throws Exception {
		link(List.of(LEADER, "trust-open-cluster=false"), List.of(TRUSTING));
		assertThat(there.ask("call macula_gossip_leader")).contains("failed", "trusts no other machine");
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret=hush", TRUSTING })
	void trustedMachineShouldCallHandlersAndReadMetadata(String trust) throws Exception {
		link(List.of(trust, "metadata.user.password=open-sesame"), List.of(trust));
		assertThat(there.ask("call echo")).isEqualTo("call");
		Awaitility.await().untilAsserted(() -> assertThat(there.ask("metadata")).contains("open-sesame"));
	}

	@Test
	void untrustedMachineShouldGetMaskedMetadata() throws Exception {
		link(List.of("metadata.user.password=open-sesame", "metadata.zone=north"), List.of(TRUSTING));
		Awaitility.await().untilAsserted(() -> assertThat(there.ask("metadata")).contains("zone=north"));
		assertThat(there.ask("metadata")).doesNotContain("open-sesame");
	}

	@Test
	void leaderOnlyListenerShouldRunOnlyForATrustedMachine() throws Exception {
		for (boolean trusted : List.of(false, true)) {
			String name = "gone-" + trusted;
			link(List.of(LEADER, "trust-open-cluster=" + trusted), List.of("node-name=" + name + "@10.77.0.2"));
			Awaitility.await().until(() -> here.ask("leads"), "true"::equals);
			start(there, List.of("standalone=true"));
			Awaitility.await().until(() -> here.printed("down").contains(name + "@10.77.0.2"));
		}
		Awaitility.await().until(() -> here.printed("released").contains("gone-true@10.77.0.2"));
		assertThat(here.printed("released")).doesNotContain("gone-false@10.77.0.2");
	}

	@ParameterizedTest
	@ValueSource(strings = { LEADER, "cache.names=prices", "ttl=1 --listen=true" })
	void featureThatNeedsEveryInstanceShouldNotStartWithoutAKey(String feature) throws Exception {
		int before = here.log().length();
		assertThat(start(here, List.of(feature))).startsWith("failed");
		assertThat(here.log().substring(before)).contains("APPLICATION FAILED TO START", "macula.gossip.secret",
				"macula.gossip.standalone=true", "macula.gossip.trust-open-cluster");
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret=hush", "distribution.cookie=hush", "standalone=true", "trust-open-cluster=false",
			TRUSTING, "interfaces=127.0.0.1", "secret=hush --macula.gossip.distribution.accepted-cookies=macula" })
	void suchFeaturesShouldStartOnceTheUserHasChosen(String choice) throws Exception {
		assertThat(start(here, List.of(LEADER, "cache.names=prices --listen=true", choice))).isEqualTo("running");
	}

	private static void link(List<String> first, List<String> second) throws Exception {
		start(there, List.of("standalone=true"));
		assertThat(start(here, first)).isEqualTo("running");
		assertThat(start(there, second)).isEqualTo("running");
		Awaitility.await().until(() -> here.ask("linked").equals("true") && there.ask("linked").equals("true"));
	}

	private static String start(ApplicationProcess application, List<String> settings) throws Exception {
		return application
			.ask("start" + settings.stream().map(" --macula.gossip."::concat).collect(Collectors.joining()));
	}

	private static ApplicationProcess application(int host) {
		List<String> command = new ArrayList<>(lan.command(host));
		command.addAll(ChildProcess.java("-Xmx192m", OpenApplication.class.getName()));
		return new ApplicationProcess(command);
	}

}
