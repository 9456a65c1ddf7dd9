package io.macula.gossip.service.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Secret;
import io.macula.gossip.distribution.Cookies;
import io.macula.gossip.distribution.handshake.Cookie;
import org.jspecify.annotations.Nullable;

/**
 * The cookies that this node links with, and where they come from.
 *
 * @param cookies the cookies
 * @param source a description of where the first cookie comes from
 * @param open whether the first cookie is the well-known one and there is no secret
 * @param keys the keys for challenges and responses, this node's own first; empty if
 * there is neither a secret nor a cookie
 */
public record CookieChoice(Cookies cookies, String source, boolean open, List<Key> keys) {

	/**
	 * The well-known cookie of an open cluster.
	 */
	public static final String OPEN_CLUSTER = Cookie.WELL_KNOWN_TEXT;

	private static final String NO_SECRET = "";

	private static final String DERIVED = "macula.gossip.secret";

	private static final String NONE = "the open cluster";

	private static final List<String> VARIABLES = List.of("MACULA_COOKIE", "RELEASE_COOKIE", "ERLANG_COOKIE");

	/**
	 * Choose the cookies. The order of precedence is the configured cookie, an
	 * environment variable, a cookie derived from the secret, and the open cluster's
	 * cookie. If nothing is set, the user's {@code .erlang.cookie} is also accepted, so
	 * that BEAM nodes on this machine can link.
	 * @param configured the configured cookie, or {@code null}
	 * @param accepted additional cookies to accept
	 * @param secret the secret that signs announcements, or {@code null}
	 * @param acceptedSecrets additional secrets to accept
	 * @param environment returns the value of an environment variable, or {@code null}
	 * @param home the user's home directory
	 * @return the cookies
	 */
	public static CookieChoice choose(@Nullable String configured, List<String> accepted, @Nullable String secret,
			List<String> acceptedSecrets, UnaryOperator<@Nullable String> environment, Path home) {
		List<String> dialCookies = new ArrayList<>();
		List<Cookie> acceptedOnly = new ArrayList<>();
		boolean derived = false;
		String source = "macula.gossip.distribution.cookie";
		if (configured != null) {
			dialCookies.add(check("distribution.cookie", source, configured));
		}
		else {
			String variable = variableIn(environment);
			String value = (variable != null) ? environment.apply(variable) : null;
			if (variable != null && value != null) {
				source = "the environment variable " + variable;
				dialCookies.add(check("distribution.cookie", source, value));
			}
			else if (secret != null) {
				source = DERIVED;
				derived = true;
				dialCookies.add(derive(secret));
				acceptedSecrets.forEach((former) -> dialCookies.add(derive(former)));
			}
			else {
				source = NONE;
				dialCookies.add(OPEN_CLUSTER);
				cookieFiles(environment, home).filter(Files::exists)
					.findFirst()
					.ifPresent((file) -> readFile(file, acceptedOnly));
			}
		}
		boolean open = secret == null && dialCookies.contains(OPEN_CLUSTER);
		List<String> additional = accepted.stream()
			.map((text) -> check("distribution.accepted-cookies", "macula.gossip.distribution.accepted-cookies", text))
			.toList();
		if (open) {
			// Never dial with these: anyone can make this node dial, and relay its digest
			additional.forEach((text) -> acceptedOnly.add(Cookie.of(text)));
		}
		List<String> secrets = new ArrayList<>(List.of((secret != null) ? secret : NO_SECRET));
		secrets.addAll(acceptedSecrets);
		List<Key> keys = open ? List.of() : keys(secrets, dialCookies, derived, additional);
		Stream<String> allDialCookies = open ? dialCookies.stream()
				: Stream.concat(dialCookies.stream(), additional.stream());
		return new CookieChoice(new Cookies(allDialCookies.distinct().map(Cookie::of).toList(), acceptedOnly), source,
				open, keys);
	}

	/**
	 * Return the name of the environment variable that provides the cookie, if any.
	 */
	static @Nullable String variableIn(UnaryOperator<@Nullable String> environment) {
		return VARIABLES.stream().filter((name) -> isSet(environment.apply(name))).findFirst().orElse(null);
	}

	/**
	 * Return the choice for a node that links only with itself, and so needs no key.
	 */
	public static CookieChoice standalone() {
		return new CookieChoice(new Cookies(List.of(Cookie.WELL_KNOWN), List.of()), NONE, false, List.of());
	}

	/**
	 * Return the secrets that sign challenges and responses. An open cluster uses a
	 * well-known one, so a response there shows only that a node is present.
	 * @return the secrets of the keys, or the well-known one
	 */
	public List<Secret> secrets() {
		return this.keys.isEmpty() ? List.of(ChallengeFormat.key(NO_SECRET, OPEN_CLUSTER))
				: this.keys.stream().map(Key::secret).toList();
	}

	/**
	 * Return whether the user set a cookie, and so knows the term.
	 */
	public boolean isExplicit() {
		return !this.source.equals(DERIVED) && !this.source.equals(NONE);
	}

	/**
	 * Return whether the well-known cookie is accepted although the cluster is not open,
	 * so that a node without a key can join by dialling this one.
	 */
	public boolean acceptsWellKnownCookie() {
		return !this.open && this.cookies.accepted().contains(Cookie.WELL_KNOWN);
	}

	/**
	 * Pair secrets with cookies. A derived cookie is paired only with its own secret. Any
	 * other cookie is paired with every secret, because secrets and cookies are rotated
	 * one after the other. The well-known pair is left out, because it authenticates
	 * nobody.
	 */
	private static List<Key> keys(List<String> secrets, List<String> dialCookies, boolean derived,
			List<String> additional) {
		Set<List<String>> pairs = new LinkedHashSet<>();
		for (String secret : secrets) {
			pairs.add(List.of(secret, derived ? derive(secret) : dialCookies.get(0)));
		}
		for (String cookie : additional) {
			secrets.forEach((secret) -> pairs.add(List.of(secret, cookie)));
		}
		pairs.remove(List.of(NO_SECRET, OPEN_CLUSTER));
		return pairs.stream().map((pair) -> Key.of(pair.get(0), pair.get(1))).toList();
	}

	/**
	 * Derive a cookie that does not reveal the secret. BEAM nodes that have the secret
	 * compute it as <code>binary:encode_hex(crypto:mac(hmac, sha256, Secret,
	 * "macula-cookie"))</code>.
	 */
	static String derive(String secret) {
		byte[] cookie = Secret.of(secret).sign("macula-cookie".getBytes(StandardCharsets.US_ASCII));
		return HexFormat.of().withUpperCase().formatHex(cookie);
	}

	private static boolean isSet(@Nullable String value) {
		return value != null && !value.isEmpty();
	}

	private static String check(String setting, String source, String text) {
		try {
			Cookie.of(text);
			return text;
		}
		catch (IllegalArgumentException ex) {
			throw new GossipConfigurationException(setting, ex.getMessage() + ". It comes from " + source + ".",
					"Set the same long random value of letters and digits on every node.", ex);
		}
	}

	/**
	 * Return where OTP looks for its cookie, in order: the home directory, and the user's
	 * configuration directory on Linux, macOS and Windows.
	 */
	private static Stream<Path> cookieFiles(UnaryOperator<@Nullable String> environment, Path home) {
		Path linux = directory(environment.apply("XDG_CONFIG_HOME"), home.resolve(".config"));
		Path windows = directory(environment.apply("APPDATA"), home.resolve("AppData/Roaming"));
		return Stream
			.of(home, linux.resolve("erlang"), home.resolve("Library/Application Support/erlang"),
					windows.resolve("erlang"))
			.map((directory) -> directory.resolve(".erlang.cookie"));
	}

	private static Path directory(@Nullable String variable, Path fallback) {
		try {
			return (variable != null && !variable.isEmpty()) ? Path.of(variable) : fallback;
		}
		catch (InvalidPathException ex) {
			return fallback;
		}
	}

	private static void readFile(Path file, List<Cookie> cookies) {
		try {
			String text = Files.readString(file, StandardCharsets.ISO_8859_1).trim();
			cookies.add(Cookie.of(text));
		}
		catch (IOException | IllegalArgumentException ex) {
			// The file is only a convenience for BEAM nodes on this machine; other nodes
			// link without it
		}
	}

	/**
	 * A key with which a node authenticates itself in a challenge.
	 *
	 * @param secret the signing key, derived from a secret and a cookie
	 * @param cookie the only cookie that may be used to dial a node that has
	 * authenticated with this key
	 */
	public record Key(Secret secret, Cookie cookie) {

		private static Key of(String secret, String cookie) {
			return new Key(ChallengeFormat.key(secret, cookie), Cookie.of(cookie));
		}

	}

}
