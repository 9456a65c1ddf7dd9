package io.macula.gossip.service.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.distribution.handshake.Cookie;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link CookieChoice}.
 */
class CookieChoiceTests {

	@TempDir
	private Path home;

	@BeforeEach
	void writeFile() throws Exception {
		Files.writeString(this.home.resolve(".erlang.cookie"), "from-file\n");
	}

	@Test
	void configuredCookieShouldTakePrecedenceOverEnvironmentVariableAndSecret() {
		CookieChoice choice = choose("mine", List.of("old"), List.of("secret"), Map.of("MACULA_COOKIE", "env"));
		assertThat(choice.cookies().proven()).containsExactly(Cookie.of("mine"), Cookie.of("old"));
		assertThat(choice.cookies().acceptedOnly()).isEmpty();
		assertThat(choice.open()).isFalse();
	}

	@Test
	void whenNoCookieIsConfiguredShouldUseTheFirstNonEmptyCookieEnvironmentVariable() {
		assertThat(choose(null, List.of(), List.of("secret"), Map.of("ERLANG_COOKIE", "e", "RELEASE_COOKIE", "r"))
			.cookies()
			.proven()).containsExactly(Cookie.of("r"));
		CookieChoice choice = choose(null, List.of(), List.of(), Map.of("MACULA_COOKIE", "", "ERLANG_COOKIE", "e"));
		assertThat(choice.cookies().proven()).containsExactly(Cookie.of("e"));
		assertThat(choice.source()).isEqualTo("the environment variable ERLANG_COOKIE");
	}

	@Test
	void cookieDerivedFromASecretShouldMatchTheErlangImplementation() {
		CookieChoice choice = choose(null, List.of(), List.of("hush", "old"), Map.of());
		assertThat(choice.cookies().proven()).containsExactly(
				Cookie.of("A4B251331048B88B70A43957CD7CE5EF4BB8EB8AF3A7D1B0E163C46C07991436"),
				Cookie.of(CookieChoice.derive("old")));
		assertThat(choice.open()).isFalse();
	}

	@Test
	void openClusterShouldAcceptBothTheDefaultCookieAndTheCookieFile() {
		CookieChoice choice = choose(null, List.of(), List.of(), Map.of());
		assertThat(choice.cookies().proven()).containsExactly(Cookie.of("macula"));
		assertThat(choice.cookies().acceptedOnly()).containsExactly(Cookie.of("from-file"));
		assertThat(choice.open()).isTrue();
	}

	@Test
	void whenClusterIsOpenShouldDialOnlyWithTheDefaultCookie() {
		CookieChoice choice = choose(null, List.of("old"), List.of(), Map.of());
		assertThat(choice.cookies().proven()).containsExactly(Cookie.of("macula"));
		assertThat(choice.cookies().acceptedOnly()).contains(Cookie.of("old"));
		assertThat(choice.keys()).isEmpty();
		CookieChoice same = choose("macula", List.of(), List.of(), Map.of());
		assertThat(same.open()).as("the cluster is open if the public default cookie 'macula' is configured explicitly")
			.isTrue();
		assertThat(same.keys()).isEmpty();
		CookieChoice fromEnvironment = choose(null, List.of("old"), List.of(), Map.of("MACULA_COOKIE", "macula"));
		assertThat(fromEnvironment.open())
			.as("the cluster is open if an environment variable is set to the public default cookie 'macula'")
			.isTrue();
		assertThat(fromEnvironment.keys()).isEmpty();
		assertThat(fromEnvironment.cookies().proven()).containsExactly(Cookie.of("macula"));
	}

	@Test
	void signingKeysShouldBeDerivedFromTheConfiguredSecretsAndCookies() {
		assertThat(choose("mine", List.of(), List.of(), Map.of()).keys()).hasSize(1);
		assertThat(choose("macula", List.of(), List.of("secret"), Map.of()).keys()).hasSize(1);
		assertThat(choose(null, List.of(), List.of("new", "old"), Map.of()).keys())
			.as("without a cookie, each secret yields one signing key")
			.hasSize(2);
		assertThat(choose("mine", List.of("other"), List.of("new", "old"), Map.of()).keys()).hasSize(4);
		assertThat(CookieChoice.choose("mine", List.of(), null, List.of("to-come"), (name) -> null, this.home).keys())
			.as("adding a secret to macula.gossip.accepted-secrets adds a second signing key")
			.hasSize(2);
		assertThat(choose("mine", List.of("macula"), List.of(), Map.of()).keys())
			.as("the default cookie 'macula' yields no signing key")
			.hasSize(1);
	}

	@Test
	void errorForAnInvalidCookieShouldSayWhereTheCookieCameFrom() {
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(() -> choose(null, List.of(), List.of(), Map.of("ERLANG_COOKIE", "x".repeat(300))))
			.withMessageStartingWith("distribution.cookie: ")
			.withMessageContainingAll("1 to 255 characters", "300")
			.withMessageContaining("It comes from the environment variable ERLANG_COOKIE.");
	}

	@Test
	void cookieFileLookUpShouldFallBackToTheXdgConfigDirectory() throws Exception {
		Files.deleteIfExists(this.home.resolve(".erlang.cookie"));
		Path elsewhere = this.home.resolve("elsewhere");
		Files.writeString(Files.createDirectories(this.home.resolve(".config/erlang")).resolve(".erlang.cookie"),
				"config");
		Files.writeString(Files.createDirectories(elsewhere.resolve("erlang")).resolve(".erlang.cookie"), "xdg");
		assertThat(choose(null, List.of(), List.of(), Map.of()).cookies().acceptedOnly())
			.containsExactly(Cookie.of("config"));
		assertThat(choose(null, List.of(), List.of(), Map.of("XDG_CONFIG_HOME", elsewhere.toString())).cookies()
			.acceptedOnly()).containsExactly(Cookie.of("xdg"));
		Files.writeString(this.home.resolve(".erlang.cookie"), "home");
		assertThat(choose(null, List.of(), List.of(), Map.of()).cookies().acceptedOnly())
			.containsExactly(Cookie.of("home"));
	}

	private CookieChoice choose(@Nullable String configured, List<String> accepted, List<String> secrets,
			Map<String, String> environment) {
		return CookieChoice.choose(configured, accepted, secrets.isEmpty() ? null : secrets.get(0),
				secrets.stream().skip(1).toList(), environment::get, this.home);
	}

}
