package io.macula.gossip.integration;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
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
import io.macula.gossip.json.Jackson2MessageConverter;
import io.macula.gossip.json.JacksonMessageConverter;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.message.TreeConverter;
import lombok.AccessLevel;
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
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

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
	void whenAParameterOfANestedTypeIsNotWrittenShouldWarnOnce(GossipMessageConverter converter,
			CapturedOutput output) {
		send(converter, new Batch(List.of()));
		assertThat(output.getOut()).contains("Batch", "[Invoice.isPaid]", "@JsonProperty");
		send(converter, new Batch(List.of(new Invoice("confidential", true))));
		assertThat(output.getOut()).containsOnlyOnce("WARN").doesNotContain("confidential");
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

	@ParameterizedTest
	@MethodSource("converters")
	void sendingShouldCallEachGetterOnceAndNoConstructor(GossipMessageConverter converter) {
		Numbered first = new Numbered();
		new MessageCodec(converter).write(first, true);
		assertThat(new Numbered().seq).isEqualTo(first.seq + 1);
		assertThat(first.reads).isOne();
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenATypeArrivesWholeOrMayDoSoShouldNotWarn(GossipMessageConverter converter, CapturedOutput output) {
		List.of(ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "a"), new CachedHash("a", 1),
				new Holder(new Empty()), new Empty(), new Withheld("a", "b", "c", "d"),
				new Custom(new Hidden(), new Circle(1)), new Secret(), new Renamed("a", null))
			.forEach((value) -> send(converter, value));
		assertThat(receive(converter, new Mutable("a", true)).isPaid()).isTrue();
		assertThat(output.getOut()).doesNotContain("WARN");
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenAConstructorDerivesAFinalFieldShouldLeaveItAlone(GossipMessageConverter converter) {
		Derived sent = new Derived(UUID.randomUUID(), 1_700_000_000_123L);
		assertThat(receive(converter, sent)).usingRecursiveComparison().withStrictTypeChecking().isEqualTo(sent);
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenAGetterHasAnotherTypeShouldNotChangeTheMeaningOfItsField(GossipMessageConverter converter) {
		Views sent = new Views();
		sent.count.set(7);
		sent.tags.addAll(List.of("b", "a"));
		Views copy = receive(converter, sent);
		assertThat(copy.at).isEqualTo(sent.at.plusSeconds(1));
		assertThat(copy).usingRecursiveComparison().ignoringFields("at").isEqualTo(sent);
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenAFinalFieldNeedsJacksonsContextShouldSetItAsJacksonDoes(GossipMessageConverter converter) {
		String json = "{'shape':{'@type':'circle','radius':2},'price':1.5,'scale':2,'note':null,'ranks':{'b':1,'a':1}}";
		Contextual copy = (Contextual) converter.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
				Contextual.class);
		assertThat(copy.getShape()).containsInstanceOf(Circle.class);
		assertThat(copy.getPrice()).isEqualTo(1.5);
		assertThat(copy.getNote()).containsExactly("none");
		assertThat(copy.getRanks().keySet()).containsExactly("b", "a");
	}

	@Test
	void whenAResponseHasNoUsableConstructorShouldNotWarn(CapturedOutput output) {
		try (Cluster cluster = new Cluster()) {
			ApplicationContext context = cluster.start("orders", ApplicationListenerTests.Plain.class);
			GossipMessenger messenger = context.getBean(GossipClusterService.class).getMessenger();
			messenger.register("built", (message) -> Built.builder().text("a").count(1).build());
			assertThat(messenger.call(Cluster.name(context), "built", "", Object.class).join())
				.isEqualTo(Map.of("text", "a", "count", 1));
			assertThat(output.getOut()).doesNotContain("cannot be read");
		}
	}

	@Test
	void whenAFinalFieldCannotBeReadShouldStillReadTheRest(CapturedOutput output) {
		send(converters().get(0), new WithBuilt());
		assertThat(output.getOut()).doesNotContain("WARN");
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
		new MessageCodec(converter).write(value, true);
		return converter.write(value);
	}

	private static <T> T receive(GossipMessageConverter converter, T value) {
		@SuppressWarnings("unchecked")
		T copy = (T) converter.readLeniently(send(converter, value), value.getClass());
		return copy;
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

	@Getter
	static class CachedHash {

		private final String text;

		private final int count;

		@Getter(AccessLevel.NONE)
		private final int hash = System.identityHashCode(this);

		@JsonCreator
		CachedHash(String text, int count) {
			this.text = text;
			this.count = count;
		}

	}

	record Holder(Object value) {
	}

	record Empty() {
	}

	@JsonIgnoreProperties("internal")
	record Withheld(String text, @JsonIgnore String token, String internal,
			@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password) {
	}

	static class Secret {

		@JsonIgnore
		private String token;

	}

	record Custom(@JsonIgnore Hidden hidden, Shape shape) {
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

	@Data
	@NoArgsConstructor
	@AllArgsConstructor
	static class Mutable {

		private String customer;

		private boolean isPaid;

	}

	@Getter
	public static class Derived {

		private final UUID id = UUID.randomUUID();

		private final UUID orderId;

		private final long millis;

		private final Object key;

		private final Map<String, Object> details;

		private final Instant at;

		@JsonCreator
		Derived(UUID orderId, long millis) {
			this.orderId = orderId;
			this.millis = millis;
			this.key = orderId;
			this.details = Map.of("id", orderId, "count", 1L, "price", new BigDecimal("1.50"));
			this.at = Instant.ofEpochMilli(millis);
		}

		public long getAt() {
			return this.at.toEpochMilli();
		}

	}

	public static class Views {

		private static final AtomicInteger CLOCK = new AtomicInteger(1_700_000_000);

		private final Instant at = Instant.ofEpochSecond(CLOCK.incrementAndGet());

		private final UUID id = UUID.randomUUID();

		private final AtomicInteger count = new AtomicInteger();

		private final Set<String> tags = new HashSet<>();

		private final List<String> lines = List.of("a");

		public long getAt() {
			return this.at.toEpochMilli();
		}

		public String getId() {
			return this.id.toString();
		}

		public int getCount() {
			return this.count.get();
		}

		public List<String> getTags() {
			return List.copyOf(this.tags);
		}

		public int getLines() {
			return this.lines.size();
		}

	}

	@Getter
	static class WithBuilt {

		private final Built built = Built.builder().build();

	}

	@Getter
	static class Renamed {

		private final String text;

		@JsonCreator
		Renamed(String text, String oldName) {
			this.text = (text != null) ? text : oldName;
		}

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
