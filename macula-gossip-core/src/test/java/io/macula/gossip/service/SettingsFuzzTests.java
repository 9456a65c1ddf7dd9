package io.macula.gossip.service;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.ConnectionMode;
import io.macula.gossip.FailureDetectionSettings;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.Protocol;
import io.macula.gossip.membership.Membership;
import io.macula.gossip.membership.MembershipSettings;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.IpNetwork;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.SettingChecks;
import io.macula.gossip.service.peers.PeerAddress;
import io.macula.gossip.testing.ParserCost;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for the address, interface, peer, name and duration settings. Any text must
 * either be accepted or cause a {@link GossipConfigurationException} that names the
 * property.
 */
class SettingsFuzzTests {

	/**
	 * Limits the memory that parsing a setting may allocate. The limit is high, because
	 * regular expressions allocate much more memory under the fuzzer than in production.
	 */
	private static final ParserCost COST = new ParserCost(SettingsFuzzTests.class, 8192);

	private static final int PORT = 45892;

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyTextShouldBeAcceptedOrFailNamingTheProperty(byte[] bytes) {
		String text = new String(bytes, StandardCharsets.UTF_8);
		COST.of(bytes, 0, () -> check(() -> SettingChecks.group(text, PORT, 1), "addr"),
				() -> check(() -> SettingChecks.interfaces(text, List.of()), "interfaces"),
				() -> check(() -> SettingChecks.interfaces("230.1.1.251", List.of(text)), "interfaces"),
				() -> check(() -> SettingChecks.nodeName(text), "node-name"),
				() -> check(() -> SettingChecks.basics(text, PORT, 1, INTERVAL, 10), "cluster"),
				() -> check(() -> cookies(text, null), "distribution.cookie"), () -> check(() -> keys(text), "secret"),
				() -> check(() -> PeerAddress.parse(text, PORT), "peers"));
		assertAddressesRoundTrip(text);
		Duration duration = duration(text);
		if (duration != null) {
			checkDurationSettings(duration);
		}
	}

	private static void keys(String secret) {
		SettingChecks.secrets(secret, List.of());
		cookies(null, secret);
	}

	private static void cookies(@Nullable String cookie, @Nullable String secret) {
		CookieChoice.choose(cookie, List.of(), secret, List.of(), (name) -> null, Path.of("none"));
	}

	private static void assertAddressesRoundTrip(String text) {
		if (NodeName.isValid(text)) {
			assertThat(NodeName.of(text).localPart() + "@" + NodeName.of(text).host()).isEqualTo(text);
		}
		var literal = IpLiteral.parse(text);
		if (literal != null) {
			assertThat(IpLiteral.parse(literal.getHostAddress())).isEqualTo(literal);
			assertThat(PeerAddress.parse(text, PORT).host()).isEqualTo(text);
		}
		IpNetwork network = IpNetwork.parse(text);
		if (network != null) {
			assertThat(network.contains(network.address())).isTrue();
		}
	}

	private static @Nullable Duration duration(String text) {
		try {
			return ApplicationConversionService.getSharedInstance().convert(text, Duration.class);
		}
		catch (ConversionException ex) {
			return null;
		}
	}

	private static void checkDurationSettings(Duration duration) {
		check(() -> SettingChecks.basics("default", PORT, 1, duration, 10), "interval");
		LinkSettings tick = new LinkSettings();
		tick.setTickTime(duration);
		check(tick::check, "distribution.tick-time");
		LinkSettings connect = new LinkSettings();
		connect.setConnectTimeout(duration);
		check(connect::check, "distribution.connect-timeout");
		for (int timeoutIndex = 0; timeoutIndex < 4; timeoutIndex++) {
			FailureDetectionSettings limits = new FailureDetectionSettings();
			switch (timeoutIndex) {
				case 0 -> limits.setSuspectAfter(duration);
				case 1 -> limits.setDownAfter(duration);
				case 2 -> limits.setForgetAfter(duration);
				default -> limits.setProbeTimeout(duration);
			}
			check(() -> createMembership(limits), "failure-detection");
		}
	}

	private static void createMembership(FailureDetectionSettings limits) {
		for (ConnectionMode mode : ConnectionMode.values()) {
			MembershipSettings settings = SettingChecks.membership(mode, INTERVAL, limits, Protocol.MACULA, 10, false);
			new Membership(settings, new Random(1), (effect) -> {
			}, 0);
		}
	}

	private static void check(Runnable reading, String setting) {
		try {
			reading.run();
		}
		catch (GossipConfigurationException ex) {
			assertThat(ex.getSetting()).startsWith(setting);
		}
	}

}
