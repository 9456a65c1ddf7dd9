package io.macula.gossip;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.macula.gossip.testing.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the table of call errors in {@code docs/messages.md}. The table must list every
 * {@link CallException.Reason}. It must also say whether each error occurs on the caller,
 * in transit or on the called node.
 */
class DocumentedCallErrorsTests {

	private static final Pattern ROW = Pattern.compile("(?m)^\\| `(HERE|BETWEEN|THERE)` \\| ([^|]+) \\|");

	private static final Pattern REASON = Pattern.compile("`([A-Z_]+)`");

	@Test
	void callErrorTableShouldListEveryReasonAndWhereItOccurs() throws IOException {
		Map<String, String> documented = new TreeMap<>();
		ROW.matcher(Files.readString(Project.ROOT.resolve("docs/messages.md")))
			.results()
			.forEach((row) -> REASON.matcher(row.group(2))
				.results()
				.forEach((reason) -> documented.put(reason.group(1), row.group(1))));
		assertThat(documented).isEqualTo(Arrays.stream(CallException.Reason.values())
			.collect(Collectors.toMap(Enum::name, (reason) -> reason.side().name())));
	}

}
