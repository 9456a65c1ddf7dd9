package io.macula.gossip.integration;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.json.Jackson2MessageConverter;
import io.macula.gossip.json.JacksonMessageConverter;
import io.macula.gossip.message.TreeConverter;
import io.macula.gossip.support.CheckingConverter;
import lombok.Builder;
import lombok.Data;
import lombok.Getter;
import lombok.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A value arrives whole, or its sender is warned.
 */
@ExtendWith(OutputCaptureExtension.class)
class ApplicationClassTests {

	static List<GossipMessageConverter> converters() {
		return List.of(new JacksonMessageConverter(new JsonMapper()), new Jackson2MessageConverter(null));
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenAFinalFieldHasAnInitializerShouldKeepTheSendersValue(GossipMessageConverter converter,
			CapturedOutput output) {
		WithId sent = new WithId();
		assertThat(List.of(converter.read(send(converter, sent), WithId.class),
				converter.readLeniently(send(converter, sent), WithId.class)))
			.extracting("id")
			.containsOnly(sent.getId());
		assertThat(output.getOut()).doesNotContain("WARN");
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenOnlyALaterValueShowsTheLossShouldWarnOnce(GossipMessageConverter converter, CapturedOutput output) {
		send(converter, new Batch(List.of()));
		send(converter, new Batch(List.of(new Invoice("confidential", false))));
		send(converter, new Batch(List.of(new Invoice("confidential", false), new Invoice("confidential", true))));
		send(converter, new Batch(List.of(new Invoice("confidential", true))));
		assertThat(output.getOut()).containsOnlyOnce("WARN")
			.contains("Batch", "[Invoice.isPaid]", "@JsonProperty")
			.doesNotContain("confidential");
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenAClassHasNoGettersShouldWarnAndNotSendItsFields(GossipMessageConverter converter, CapturedOutput output) {
		assertThat(send(converter, new Hidden().fill())).asString().isEqualTo("{}");
		assertThat(output.getOut()).contains("[Hidden.text, Hidden.count]").doesNotContain("confidential");
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenAClassHasOnlyABuilderShouldArriveOrWarn(GossipMessageConverter converter, CapturedOutput output) {
		Built built = Built.builder().text("confidential").count(1).build();
		byte[] json = send(converter, built);
		if (converter instanceof Jackson2MessageConverter) {
			// Jackson 2 uses the package-private constructor
			assertThat(converter.read(json, Built.class)).isEqualTo(built);
			return;
		}
		assertThat(output.getOut()).contains("Built cannot be read", "Built.text", "@Jacksonized")
			.doesNotContain("confidential");
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenTheApplicationChoseWhatTravelsShouldNotWarn(GossipMessageConverter converter, CapturedOutput output) {
		Deliberate value = new Deliberate();
		value.setPassword("x");
		value.setInternal("x");
		value.setAt(OffsetDateTime.parse("2026-01-01T10:00:00.123456+02:00"));
		value.setDetails(Map.of("long", 1L, "object", new WithId()));
		value.setIds(Set.of(new WithId(), new WithId(), new WithId()));
		send(converter, value);
		assertThat(converter.readLeniently(send(converter, new Annotated("a", true)), Annotated.class))
			.isEqualTo(new Annotated("a", true));
		assertThat(output.getOut()).doesNotContain("WARN");
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenATimeFromElixirHasNoZoneShouldReadItAsUtc(GossipMessageConverter converter) {
		assertThat(((TreeConverter) converter).fromTree("2030-01-02T03:04:05", Instant.class))
			.isEqualTo(Instant.parse("2030-01-02T03:04:05Z"));
	}

	@Test
	void whenAFinalFieldCannotBeReadShouldStillReadTheRest() {
		assertThat(converters().get(0)
			.read("{\"task\":{},\"text\":\"a\"}".getBytes(StandardCharsets.UTF_8), WithTask.class)).extracting("text")
			.isEqualTo("a");
	}

	@Test
	void whenOneInstanceSendsAnEventOrAMessageShouldWarn(CapturedOutput output) {
		try (Cluster cluster = new Cluster()) {
			ApplicationContext context = cluster.start("orders", ApplicationListenerTests.Plain.class);
			context.getBean(ClusterEventPublisher.class).publish(Built.builder().count(1).build());
			context.getBean(GossipClusterService.class)
				.getMessenger()
				.send(Cluster.name(context), "invoices", List.of(new Invoice("a", true)));
			assertThat(output.getOut()).contains("Built cannot be read", "Invoice.isPaid");
		}
	}

	private static byte[] send(GossipMessageConverter converter, Object value) {
		byte[] json = converter.write(value);
		((CheckingConverter) converter).check(value, json);
		return json;
	}

	@Getter
	static class WithId {

		private final UUID id = UUID.randomUUID();

	}

	@Data
	static class WithTask {

		private final Runnable task = Thread::yield;

		private String text;

	}

	record Batch(List<Invoice> invoices) {
	}

	@Value
	static class Invoice {

		String customer;

		boolean isPaid;

	}

	@Value
	static class Annotated {

		String customer;

		@JsonProperty("isPaid")
		boolean isPaid;

	}

	static class Hidden {

		private String text;

		private int count;

		Hidden fill() {
			this.text = "confidential";
			this.count = 1;
			return this;
		}

	}

	@Data
	@Builder
	@ClusterEvent("built")
	static class Built {

		private String text;

		private int count;

	}

	@Data
	@JsonIgnoreProperties("internal")
	public static class Deliberate {

		@JsonIgnore
		private String password;

		private String internal;

		private OffsetDateTime at;

		private Map<String, Object> details;

		private Set<WithId> ids;

		public long getComputed() {
			return System.nanoTime();
		}

	}

}
