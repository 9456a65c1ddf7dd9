package io.macula.gossip.integration.application;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.json.jackson3.JacksonMessageConverter;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.message.TreeConverter;
import io.macula.gossip.support.conversion.CheckingConverter;
import lombok.AllArgsConstructor;
import lombok.Builder;
import lombok.Data;
import lombok.Getter;
import lombok.NoArgsConstructor;
import lombok.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.util.function.SingletonSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how each {@link GossipMessageConverter} handles an application's message
 * classes: which getters and constructors it calls, how it deserializes final fields, and
 * when it logs a warning.
 */
@ExtendWith(OutputCaptureExtension.class)
class ApplicationClassIT {

	static List<GossipMessageConverter> converters() {
		return List.of(JacksonMessageConverter.of(SingletonSupplier.of(() -> new JsonMapper())),
				io.macula.gossip.json.jackson2.JacksonMessageConverter.of(() -> null));
	}

	@ParameterizedTest
	@MethodSource("converters")
	void converterShouldAssumeUtcWhenATimestampHasNoZone(GossipMessageConverter converter) {
		assertThat(((TreeConverter) converter).fromTree("2030-01-02T03:04:05", Instant.class))
			.isEqualTo(Instant.parse("2030-01-02T03:04:05Z"));
	}

	@ParameterizedTest
	@MethodSource("converters")
	void serializingAMessageShouldCallEachGetterOnceAndNoConstructor(GossipMessageConverter converter) {
		Numbered first = new Numbered();
		new MessageCodec(converter).write(first, true);
		assertThat(new Numbered().seq).isEqualTo(first.seq + 1);
		assertThat(first.reads).isOne();
	}

	@ParameterizedTest
	@MethodSource("converters")
	void deserializingFinalFieldsShouldHonourJacksonAnnotationsAndGenericTypes(GossipMessageConverter converter) {
		String json = "{'shape':{'@type':'circle','radius':2},'price':1.5,'scale':2,'note':null,'ranks':{'b':1,'a':1}}";
		Contextual copy = (Contextual) converter.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
				Contextual.class);
		assertThat(copy.getShape()).containsInstanceOf(Circle.class);
		assertThat(copy.getPrice()).isEqualTo(1.5);
		assertThat(copy.getNote()).containsExactly("none");
		assertThat(copy.getRanks().keySet()).containsExactly("b", "a");
	}

	@Test
	void handlerShouldLogNoWarningWhenJacksonCannotInstantiateItsResponseType(CapturedOutput output) {
		try (Cluster cluster = new Cluster()) {
			ApplicationContext context = cluster.start("orders", ApplicationListenerIT.Plain.class);
			GossipMessenger messenger = context.getBean(GossipClusterService.class).getMessenger();
			messenger.register("built", (message) -> Built.builder().text("a").count(1).build());
			assertThat(messenger.call(Cluster.name(context), "built", "", Object.class).join())
				.isEqualTo(Map.of("text", "a", "count", 1));
			assertThat(output.getOut()).doesNotContain("cannot be read");
		}
	}

	@Test
	void whenAFinalFieldCannotBeDeserializedShouldWarnAndDeserializeTheOtherFields(CapturedOutput output) {
		((CheckingConverter) converters().get(0)).check(WithTask.class);
		assertThat(converters().get(0)
			.read("{\"task\":{},\"text\":\"a\"}".getBytes(StandardCharsets.UTF_8), WithTask.class)).extracting("text")
			.isEqualTo("a");
		assertThat(output.getOut()).containsPattern("WARN.*final fields of .*WithTask")
			.containsPattern("INFO.*final fields in a received .*WithTask");
	}

	@Test
	void sendingAnObjectThatCannotBeDeserializedShouldWarnEvenOnASingleInstance(CapturedOutput output) {
		try (Cluster cluster = new Cluster()) {
			ApplicationContext context = cluster.start("orders", ApplicationListenerIT.Plain.class);
			context.getBean(ClusterEventPublisher.class).publish(Built.builder().count(1).build());
			context.getBean(GossipClusterService.class)
				.getMessenger()
				.send(Cluster.name(context), "invoices", List.of(new Invoice("a", true)));
			assertThat(output.getOut()).contains("Built cannot be read").doesNotContain("Invoice.isPaid");
		}
	}

	@Data
	static class WithTask {

		private final Runnable task = Thread::yield;

		private String text;

	}

	@Value
	static class Invoice {

		String customer;

		boolean isPaid;

	}

	@Data
	@Builder
	@ClusterEvent("built")
	static class Built {

		private String text;

		private int count;

	}

	static class Numbered {

		private static final AtomicInteger COUNTER = new AtomicInteger();

		private final int seq = COUNTER.incrementAndGet();

		private transient int reads;

		@JsonProperty
		int getSeq() {
			this.reads++;
			return this.seq;
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
	static class Shape {

		private int cachedArea;

	}

	@Getter
	@NoArgsConstructor
	@AllArgsConstructor
	static class Circle extends Shape {

		private int radius;

	}

	@Getter
	public static class Contextual {

		private final Shape shape = null;

		private final BigDecimal price = BigDecimal.ZERO;

		private final Integer scale = null;

		@JsonSetter(nulls = Nulls.SKIP)
		private final List<String> note = List.of("none");

		private final Map<String, Integer> ranks = new LinkedHashMap<>(new TreeMap<>(Map.of("a", 1, "b", 1)));

		public Optional<Shape> getShape() {
			return Optional.ofNullable(this.shape);
		}

		public double getPrice() {
			return this.price.setScale(this.scale).doubleValue();
		}

	}

}
