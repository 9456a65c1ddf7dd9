package io.macula.gossip.service.config;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.membership.PublishedMetadata;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link Metadata}.
 */
class MetadataTests {

	private static final NodeName NODE = NodeName.of("a@h");

	@Test
	void metadataShouldSurviveARoundTrip() {
		PublishedMetadata published = new PublishedMetadata("orders", Map.of("zone", "a", "http.port", "8080"));
		assertThat(read(NODE, Metadata.message(NODE, published))).isEqualTo(published);
		assertThat(read(NODE, Metadata.message(NODE, PublishedMetadata.NONE))).isEqualTo(PublishedMetadata.NONE);
	}

	@Test
	void applicationNameShouldNotCountTowardsTheLimitOnMetadataEntries() {
		Map<String, String> largest = new HashMap<>();
		for (int i = 0; i < Metadata.MAX_ENTRIES; i++) {
			largest.put("key" + i, "value");
		}
		PublishedMetadata published = new PublishedMetadata("orders", Metadata.checked(largest));
		assertThat(read(NODE, Metadata.message(NODE, published))).isEqualTo(published);
		assertThatIllegalArgumentException().isThrownBy(() -> Metadata.checked(Map.of("spring.application.name", "a")))
			.withMessageContainingAll("'spring.application.name'", "reserved");
	}

	@Test
	void whenApplicationNameIsTooLongShouldTruncateIt() {
		PublishedMetadata published = new PublishedMetadata("x".repeat(Metadata.MAX_CHARACTERS + 1), Map.of());
		assertThat(read(NODE, Metadata.message(NODE, published)).application())
			.isEqualTo("x".repeat(Metadata.MAX_CHARACTERS));
	}

	@Test
	void whenBeamNodeSendsAtomsAndNumbersShouldConvertThemToStrings() {
		assertThat(read(Map.of(AtomTerm.of("color"), AtomTerm.of("red"), "size", 7, "ratio", 0.5)))
			.isEqualTo(Map.of("color", "red", "size", "7", "ratio", "0.5"));
	}

	@Test
	void metadataShouldBeRefusedWhenItNamesANodeOtherThanTheSender() {
		assertThat(read(NODE, Metadata.message(NodeName.of("b@h"), PublishedMetadata.NONE))).isNull();
	}

	@Test
	void whenMetadataIsTooLargeOrNotTextShouldRefuseIt() {
		assertThat(read(Map.of("key", "x".repeat(Metadata.MAX_CHARACTERS)))).isNotNull();
		assertThat(read(Map.of("key", "x".repeat(Metadata.MAX_CHARACTERS + 1)))).isNull();
		assertThat(read(Map.of("key", BigInteger.ONE.shiftLeft(8_000_000)))).isNull();
		assertThat(read(Map.of("key", Map.of()))).isNull();
		Map<String, String> many = new HashMap<>();
		for (int i = 0; i <= Metadata.MAX_ENTRIES; i++) {
			many.put("key" + i, "value");
		}
		assertThat(read(many)).isNull();
		assertThatIllegalArgumentException().isThrownBy(() -> Metadata.checked(many))
			.withMessageContainingAll("65 entries", "64");
		assertThatIllegalArgumentException().isThrownBy(() -> Metadata.checked(Map.of("key", "x".repeat(1025))))
			.withMessageContainingAll("'key'", "1024 characters");
	}

	@Test
	void largestValidMetadataShouldFitWithinTheLowestConfigurableMessageSizeLimit() {
		Map<String, String> largest = new HashMap<>();
		for (int i = 0; i < 15; i++) {
			largest.put("key" + i, "\u20ac".repeat(Metadata.MAX_CHARACTERS));
		}
		NodeName longest = new NodeName("\u20ac".repeat(NodeName.MAX_LENGTH - 2) + "@h");
		PublishedMetadata published = new PublishedMetadata("\u20ac".repeat(Metadata.MAX_CHARACTERS),
				Metadata.checked(largest));
		assertThat(TermEncoder.encode(Metadata.message(longest, published)).length).isBetween(48 * 1024, 60 * 1024);
		largest.put("more", "\u20ac".repeat(Metadata.MAX_CHARACTERS));
		assertThatIllegalArgumentException().isThrownBy(() -> Metadata.checked(largest))
			.withMessageContainingAll("49387 bytes", "49152");
		assertThatIllegalArgumentException().isThrownBy(() -> Metadata.checked(Map.of("key", "\ud83d")))
			.withMessageContaining("unpaired surrogate");
	}

	@Test
	void whenTermIsNotAMetadataMessageShouldRefuseIt() {
		assertThat(read(NODE, AtomTerm.of("metadata"))).isNull();
		assertThat(read(NODE, TupleTerm.of(AtomTerm.of("metadata"), AtomTerm.of("a@h")))).isNull();
		assertThat(Metadata.isRequest(AtomTerm.of("metadata"))).isTrue();
		assertThat(Metadata.isRequest(AtomTerm.of("other"))).isFalse();
	}

	private static Map<String, String> read(Map<?, ?> map) {
		PublishedMetadata published = read(NODE,
				TupleTerm.of(AtomTerm.of("metadata"), AtomTerm.of("a@h"), Term.of(map)));
		return (published != null) ? published.metadata() : null;
	}

	private static PublishedMetadata read(NodeName sender, Term term) {
		return Metadata.read(sender, term, (problem) -> assertThat(problem).contains("metadata"));
	}

}
