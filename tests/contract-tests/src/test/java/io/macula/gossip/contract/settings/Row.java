package io.macula.gossip.contract.settings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.springframework.core.io.ClassPathResource;

/**
 * One test case from {@code settings.txt}: a setting to test, and any further settings
 * that it needs.
 */
record Row(String kind, List<String> words) {

	static List<Row> all() throws IOException {
		return new ClassPathResource("settings.txt").getContentAsString(StandardCharsets.UTF_8)
			.lines()
			.filter((line) -> !line.startsWith("#"))
			.map((line) -> List.of(line.split(" ")))
			.map((words) -> new Row(words.get(0), words.subList(1, words.size())))
			.toList();
	}

	String property() {
		return this.words.get(0).replaceFirst("=.*", "").replaceFirst("^metadata\\..*", "metadata");
	}

	/**
	 * Return the settings as properties, with the given ports for the three placeholders.
	 */
	List<String> properties(String own, String shared, String port) {
		return this.words.stream()
			.filter((word) -> word.contains("="))
			.map((setting) -> "macula.gossip."
					+ setting.replace("{own}", own).replace("{shared}", shared).replace("{port}", port))
			.toList();
	}

	boolean has(String word) {
		return this.words.contains(word);
	}

	boolean mayLead() {
		return !has("leader.enabled=false") && !has("leader.candidate=false");
	}

}
