package io.macula.gossip.contract.value;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Contract tests for the settings of Spring Boot's mapper. With each serialization
 * feature, date feature and inclusion changed in turn, every value arrives equal, also to
 * and from the baseline. The JVM is in New York, so that its zone differs from the
 * mapper's.
 */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MapperSettingsValueContractIT {

	private static final boolean JACKSON_2 = AbstractValueContract.JACKSON_2;

	private static final String DATES = JACKSON_2 ? "serialization." : "datatype.datetime.";

	private static final String MILLIS = DATES + "write-date-timestamps-as-nanoseconds=false";

	private final TimeZone zone = TimeZone.getDefault();

	private final Map<String, Object> mappers = new HashMap<>();

	private URLClassLoader baseline;

	@BeforeAll
	void start() throws IOException {
		TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
		this.baseline = new BaselineLoader();
	}

	@AfterAll
	void stop() throws IOException {
		TimeZone.setDefault(this.zone);
		this.baseline.close();
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("settings")
	void everyValueShouldArriveEqual(String settings) {
		Converter current = current(settings);
		values(settings).forEach((value) -> assertThat(current.send(value, current)).isEqualTo(ValueDump.of(value)));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("settings")
	@Requires(Baseline.class)
	void everyValueShouldTravelToAndFromTheBaseline(String settings) {
		Converter current = current(settings);
		Converter old = Converter.of(this.baseline, mapper(settings));
		values(settings).forEach((value) -> assertThat(List.of(current.send(value, old), old.send(value, current)))
			.containsOnly(ValueDump.of(value)));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("streamSettings")
	void everyValueShouldArriveEqualWhateverTheGeneratorAndParserDo(String settings) {
		everyValueShouldArriveEqual(settings);
	}

	@ParameterizedTest
	@ValueSource(strings = { "date-format=yyyy-MM-dd HH:mm:ss", "date-format=yyyy-MM-dd'T'HH:mm:ss.SSSXXX" })
	void valuesShouldTravelBetweenMappersWithAndWithoutADateFormat(String settings) {
		Converter formatted = current(settings);
		Converter plain = current("");
		assertThat(values(""))
			.allSatisfy((value) -> assertThat(List.of(formatted.send(value, plain), plain.send(value, formatted)))
				.containsOnly(ValueDump.of(value)));
	}

	@Test
	void annotationsShouldKeepTheirEffect() {
		Converter current = current("date-format=yyyy;default-property-inclusion=non_null");
		SensitiveValues.AnnotatedInclusion omitted = new SensitiveValues.AnnotatedInclusion();
		omitted.status = null;
		assertThat(current.write(omitted)).asString(StandardCharsets.UTF_8).isEqualTo("{}");
		assertThat(current.write(new SensitiveValues.DayPattern(java.sql.Date.valueOf("2026-03-01"))))
			.asString(StandardCharsets.UTF_8)
			.contains("\"2026-03-01\"");
	}

	@Test
	void whenADeserializerOfTheApplicationReadsOnlyTextADateShouldKeepItsFormat() {
		Object mapper = mapper("date-format=yyyy");
		Converter current = Converter.of(getClass().getClassLoader(),
				JACKSON_2 ? Jackson2Features.withTextDates((ObjectMapper) mapper)
						: Jackson3Features.withTextDates((JsonMapper) mapper));
		assertThat(current.write(new Date(0))).asString(StandardCharsets.UTF_8).isEqualTo("\"1970\"");
		assertThat(current.write(new JdkValues.LegacyDate(new Timestamp(0)))).asString(StandardCharsets.UTF_8)
			.contains("\"1970\"");
		assertThat(current.write(new SensitiveValues.Dates(List.of(new Timestamp(0))))).asString(StandardCharsets.UTF_8)
			.contains("\"1970\"");
		Object timestamp = new SensitiveValues.MillisTimestamp(new Timestamp(1));
		assertThat(current.send(timestamp, current)).isEqualTo(ValueDump.of(timestamp));
	}

	@Test
	void whenTheMapperWritesSelfReferencesAsNullAValueWithOneShouldBeSent() {
		Converter current = current(
				"serialization.fail-on-self-references=false;serialization.write-self-references-as-null=true");
		assertThat(current.write(new SensitiveValues.Root())).asString(StandardCharsets.UTF_8)
			.isEqualTo("{\"root\":null}");
	}

	@Test
	void whenAFormatClassCannotCarryADateTheSenderShouldThrow() {
		Converter current = current("date-format=" + DayFormat.class.getName());
		Object date = new JdkValues.LegacyDate(new Date(1));
		assertThat(current.send(date, current)).isEqualTo(ValueDump.of(date));
		assertThatRuntimeException()
			.isThrownBy(() -> current.write(new JdkValues.SqlTimestamp(Timestamp.valueOf("2026-03-01 00:30:00.1234"))))
			.withMessageContaining("Send an Instant instead");
	}

	Stream<String> settings() {
		List<String> settings = new ArrayList<>(
				List.of("", "time-zone=UTC", "time-zone=Asia/Tokyo", "deserialization.unwrap-root-value=true",
						"deserialization.unwrap-root-value=true;serialization.wrap-root-value=true;date-format=yyyy",
						DATES + "write-durations-as-timestamps=true;" + MILLIS,
						"date-format=yyyy-MM-dd HH:mm:ss;" + DATES + "write-dates-as-timestamps=true;" + MILLIS));
		Stream
			.of("yyyy-MM-dd", "yyyy-MM-dd HH:mm:ss", "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", "yyyy-MM-dd'T'HH:mm:ss.SSSXXX",
					"yyyy-MM-dd'T'HH:mm:ss.SSSX")
			.forEach((format) -> settings.add("time-zone=Asia/Shanghai;date-format=" + format));
		Stream.of(JsonInclude.Include.values()).forEach((each) -> settings.add("default-property-inclusion=" + each));
		if (JACKSON_2) {
			Jackson2Features.addTo(settings, (ObjectMapper) mapper(""));
		}
		else {
			Jackson3Features.addTo(settings, (JsonMapper) mapper(""));
		}
		// These say how to read a constant that the receiver lacks
		settings.removeIf((each) -> each.contains("READ_UNKNOWN_ENUM_VALUES"));
		return settings.stream().map((each) -> each.isEmpty() ? ";" : each);
	}

	Stream<String> streamSettings() {
		List<String> settings = new ArrayList<>();
		if (JACKSON_2) {
			Jackson2Features.addStreamsTo(settings, (ObjectMapper) mapper(""));
		}
		else {
			Jackson3Features.addStreamsTo(settings, (JsonMapper) mapper(""));
		}
		return settings.stream().flatMap((each) -> Stream.of(each, each + ";date-format=yyyyMMddHHmmss"));
	}

	private static <F extends Enum<F>> void toggle(List<String> settings, String prefix, F[] features,
			Predicate<F> enabled) {
		Stream.of(features).forEach((feature) -> settings.add(prefix + feature + "=" + !enabled.test(feature)));
	}

	private static List<Object> values(String settings) {
		List<Object> values = SensitiveValues.all();
		if (settings.startsWith("time-zone=")) {
			values.add(SensitiveValues.instantWithAPattern());
		}
		if (settings.contains("inclusion=NON_")) {
			values.add(new SensitiveValues.RefusesNull());
		}
		return values;
	}

	private Converter current(String settings) {
		return Converter.of(getClass().getClassLoader(), mapper(settings));
	}

	private Object mapper(String settings) {
		return this.mappers.computeIfAbsent(settings, (key) -> {
			try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
				TestPropertyValues
					.of(Stream.of(key.split(";")).filter((each) -> !each.isEmpty()).map("spring.jackson."::concat))
					.applyTo(context);
				context.register(ClassUtils.resolveClassName("org.springframework.boot."
						+ (JACKSON_2 ? "autoconfigure.jackson" : "jackson.autoconfigure") + ".JacksonAutoConfiguration",
						null));
				context.refresh();
				return JACKSON_2 ? context.getBean(ObjectMapper.class) : context.getBean(JsonMapper.class);
			}
		});
	}

	private static final class Jackson2Features {

		static Object withTextDates(ObjectMapper mapper) {
			return mapper.copy()
				.registerModule(new com.fasterxml.jackson.databind.module.SimpleModule().addDeserializer(Date.class,
						new JsonDeserializer<>() {

							@Override
							public Date deserialize(com.fasterxml.jackson.core.JsonParser parser,
									com.fasterxml.jackson.databind.DeserializationContext context) throws IOException {
								return context.parseDate(parser.getText());
							}

						}));
		}

		static void addStreamsTo(List<String> settings, ObjectMapper mapper) {
			toggle(settings, "generator.", com.fasterxml.jackson.core.JsonGenerator.Feature.values(),
					mapper::isEnabled);
			toggle(settings, "parser.", com.fasterxml.jackson.core.JsonParser.Feature.values(), mapper::isEnabled);
		}

		static void addTo(List<String> settings, ObjectMapper mapper) {
			toggle(settings, "serialization.", com.fasterxml.jackson.databind.SerializationFeature.values(),
					mapper::isEnabled);
			toggle(settings, "datatype.enum.", com.fasterxml.jackson.databind.cfg.EnumFeature.values(),
					mapper.getSerializationConfig()::isEnabled);
			settings.add("deserialization.adjust-dates-to-context-time-zone=false");
			settings.add("deserialization.read-date-timestamps-as-nanoseconds=false");
		}

	}

	private static final class Jackson3Features {

		static Object withTextDates(JsonMapper mapper) {
			return mapper.rebuild().addModule(new SimpleModule().addDeserializer(Date.class, new ValueDeserializer<>() {

				@Override
				public Date deserialize(JsonParser parser, DeserializationContext context) {
					return context.parseDate(parser.getString());
				}

			})).build();
		}

		static void addStreamsTo(List<String> settings, JsonMapper mapper) {
			toggle(settings, "json.write.", JsonWriteFeature.values(), mapper::isEnabled);
			toggle(settings, "json.read.", JsonReadFeature.values(), mapper::isEnabled);
			toggle(settings, "write.", StreamWriteFeature.values(), mapper::isEnabled);
			toggle(settings, "read.", StreamReadFeature.values(), mapper::isEnabled);
		}

		static void addTo(List<String> settings, JsonMapper mapper) {
			toggle(settings, "serialization.", SerializationFeature.values(), mapper::isEnabled);
			toggle(settings, DATES, DateTimeFeature.values(), mapper::isEnabled);
			toggle(settings, "datatype.enum.", EnumFeature.values(), mapper::isEnabled);
		}

	}

	/**
	 * Loads the library from the baseline, and Jackson from this class path.
	 */
	private static final class BaselineLoader extends URLClassLoader {

		BaselineLoader() throws IOException {
			super(new URL[] { classes("macula-gossip-core"), classes("macula-gossip-autoconfigure") },
					BaselineLoader.class.getClassLoader());
		}

		private static URL classes(String module) throws IOException {
			return Baseline.DIRECTORY.resolve(module + "/target/classes").toUri().toURL();
		}

		@Override
		protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
			if (!name.startsWith("io.macula.")) {
				return super.loadClass(name, resolve);
			}
			Class<?> loaded = findLoadedClass(name);
			return (loaded != null) ? loaded : findClass(name);
		}

	}

	@SuppressWarnings("serial")
	public static class DayFormat extends SimpleDateFormat {

		DayFormat() {
			super("yyyy-MM-dd");
		}

	}

}
