package io.macula.gossip.service.config;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import io.macula.gossip.GossipConfigurationException;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a text that was not meant as a key. Every deployment with the same mistake
 * would have that key. The forms are narrow, so that a generated password passes. No
 * result contains the text.
 */
public final class KeyChecks {

	private static final Pattern VARIABLE = Pattern.compile(
			"\\$(?:[A-Z][A-Z_]+\\d*|[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+|[a-z]+(?:_[a-z]+)+|env:\\w+|\\([\\w./ -]+\\))|%[A-Za-z_]+%|%[A-Z][A-Z0-9_]+%|@[A-Za-z._-]+@|@\\w+(?:[._][\\w-]+)+@");

	/**
	 * What Spring Cloud Config, Jasypt, the secret managers, SpEL and template engines
	 * replace.
	 */
	private static final Pattern UNRESOLVED = Pattern.compile(
			"(?s)\\{cipher}.+|<n/a>|ENC\\(.+\\)|(?:sm@|vault:|aws-secretsmanager:).+|@Microsoft\\.KeyVault\\(.+\\)|\\$\\{[\\w.:-]*[@/][\\w.:@/-]*}|#\\{.+}|\\{\\{.+}}|\\(\\(.+\\)\\)");

	/**
	 * A URI or an ARN says where a key is kept. A colon alone is no evidence, because a
	 * password can have one.
	 */
	private static final Pattern REFERENCE = Pattern.compile("(?s)[A-Za-z][A-Za-z0-9+.-]*://.+|arn:[a-z-]+:[\\w-]+:.+");

	private static final Pattern PATH = Pattern.compile(
			"(?i:file|classpath):.+|(?:[A-Za-z]:[/\\\\]|\\\\\\\\)[\\w.$ -]+[/\\\\.][\\w.$ /\\\\-]+|(?:\\.{0,2}|~)/(?:[a-z._/-]+|[A-Za-z][a-z_-]{2,}/[\\w.=@ /-]+)");

	private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]+={0,2}");

	private static final Pattern QUOTED = Pattern.compile("([\"'])(.+)\\1");

	private KeyChecks() {
	}

	/**
	 * Check the keys that a node signs and dials with.
	 * @param secret the secret, if any
	 * @param cookie the configured cookie, if any
	 * @param environment returns the value of an environment variable, or {@code null}
	 * @throws GossipConfigurationException if one was not meant as a key
	 */
	public static void check(@Nullable String secret, @Nullable String cookie,
			UnaryOperator<@Nullable String> environment) {
		check("secret", "The value", secret);
		String variable = (cookie != null) ? null : CookieChoice.variableIn(environment);
		check("distribution.cookie", (variable != null) ? "The environment variable " + variable : "The value",
				(variable != null) ? environment.apply(variable) : cookie);
	}

	private static void check(String setting, String subject, @Nullable String key) {
		Mistake mistake = (key != null) ? find(setting, key) : null;
		if (mistake != null) {
			throw new GossipConfigurationException(setting, subject + " " + mistake.problem(), mistake.remedy()
					+ " If a running cluster has this key, keep it as an accepted one while you change to another.");
		}
	}

	/**
	 * Return what is wrong with a key, or {@code null}.
	 * @param setting its property, without the prefix
	 * @param key the key
	 */
	public static @Nullable Mistake find(String setting, String key) {
		if (key.contains("\0")) {
			return new Mistake("contains NUL characters, as a file in UTF-16 does when it is read as UTF-8.",
					"Save the file in UTF-8. Windows PowerShell's > writes UTF-16; use Set-Content -Encoding ascii.");
		}
		if (key.contains("\uFFFD")) {
			return new Mistake(
					"has lost characters, because it was read in the wrong encoding, as under the POSIX locale. Different keys would be equal.",
					"Set a UTF-8 locale such as LANG=C.UTF-8 and save files in UTF-8, or use an ASCII key such as the output of 'openssl rand -hex 32'.");
		}
		String text = QUOTED.matcher(key.strip()).replaceFirst("$2");
		if (VARIABLE.matcher(text).matches()) {
			return new Mistake("is a variable that was not expanded, so its name would be the key.",
					"Write ${NAME}, the only form that Spring expands, or set the key itself.");
		}
		if (UNRESOLVED.matcher(text).matches()) {
			return unresolved();
		}
		if ((PATH.matcher(text).matches() && !isRandomBase64(text)) || isFile(text)) {
			return new Mistake("is the path of a file. The file is not read, so the path would be the key.",
					keyFileAdvice(setting));
		}
		return REFERENCE.matcher(text).matches() ? unresolved() : null;
	}

	public static Mistake unresolved() {
		return new Mistake("was not decrypted or resolved, so the text in the configuration would be the key.",
				"Add the decryptor or secret provider, or set the key itself.");
	}

	/**
	 * Return a sentence on how to read a key from a file.
	 * @param setting the key's property, without the prefix
	 */
	public static String keyFileAdvice(String setting) {
		return "To read the key from a file, remove this setting, set spring.config.import=configtree:/run/secrets/ or another directory, and name the file there 'macula.gossip.%s'."
			.formatted(setting);
	}

	/**
	 * Base64 can start with a slash. Two fifths of its characters are capitals.
	 */
	private static boolean isRandomBase64(String text) {
		return BASE64.matcher(text).matches()
				&& 6 * text.chars().filter(Character::isUpperCase).count() > text.length();
	}

	private static boolean isFile(String text) {
		try {
			// Windows would look for a host with that name, and so reveal the key
			return !text.matches("(?s)[/\\\\]{2}.*") && Files.isRegularFile(Path.of(text));
		}
		catch (InvalidPathException ex) {
			return false;
		}
	}

	/**
	 * What is wrong with a key.
	 *
	 * @param problem the rest of a sentence about the value
	 * @param remedy a sentence with the fix
	 */
	public record Mistake(String problem, String remedy) {
	}

}
