package io.macula.gossip.contract.value;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.testing.Project;
import org.assertj.core.api.recursive.comparison.RecursiveComparator;
import org.assertj.core.api.recursive.comparison.RecursiveComparisonConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.cfg.PackageVersion;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.ProblemDetail;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Contract tests for values sent between instances. Three results are allowed: the value
 * arrives unchanged, the value changes in a way that the manual documents, or the sender
 * logs a warning. The expected results are in {@code values.csv}.
 */
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractValueContract {

	static final boolean JACKSON_2 = SpringBootVersion.getVersion().startsWith("3.");

	private static final Map<String, Sample> SAMPLES = Sample.all()
		.stream()
		.collect(Collectors.toMap(Sample::name, Function.identity()));

	private final Cluster cluster = Cluster.inMemory();

	/**
	 * The sending application for each {@link Route}. Routes cannot share a sender,
	 * because an application warns only once about each value type.
	 */
	private final Map<Route, ApplicationContext> senders = new EnumMap<>(Route.class);

	private final Class<?> mapper;

	private ApplicationContext receiver;

	/**
	 * Create the contract.
	 * @param mapper the class of the application's own mapper bean, or {@code null} to
	 * use Spring Boot's default mapper
	 */
	AbstractValueContract(Class<?> mapper) {
		this.mapper = mapper;
	}

	@BeforeAll
	void start() {
		this.receiver = start("receiver");
		Stream.of(Route.values()).forEach((route) -> this.senders.put(route, start("sender")));
	}

	private ApplicationContext start(String name) {
		return this.cluster.start(Route.Application.class, (context) -> {
			this.cluster.control(context);
			if (this.mapper != null) {
				context.getBeanFactory().registerSingleton("mapper", BeanUtils.instantiateClass(this.mapper));
			}
		}, "spring.application.name=" + name);
	}

	@AfterAll
	void stop() {
		this.cluster.close();
	}

	@ParameterizedTest(name = "{0}")
	@CsvFileSource(resources = "/values.csv")
	void sendingAValueShouldGiveTheResultListedInValuesCsv(String name, String result, String jackson2,
			String bareJackson2, String jackson30, CapturedOutput output) throws InterruptedException {
		String expected = (JACKSON_2 && jackson2 != null) ? jackson2 : result;
		expected = (JACKSON_2 && this.mapper != null && bareJackson2 != null) ? bareJackson2 : expected;
		expected = (!JACKSON_2 && PackageVersion.VERSION.getMinorVersion() == 0 && jackson30 != null) ? jackson30
				: expected;
		List<String> results = new ArrayList<>();
		for (Route route : Route.values()) {
			String actual = send(SAMPLES.get(name), route, output);
			// A node that sends a response does not know which type the caller expects,
			// so it cannot predict whether the caller can read the value. For a response,
			// accept these results even if values.csv expects the sender to warn.
			boolean noWarningNeeded = route == Route.RESPONSE
					&& Set.of("lost", "equal", "only the receiver warns").contains(actual);
			results.add((noWarningNeeded && expected.equals("warns")) ? expected : actual);
		}
		assertThat(results)
			.withFailMessage("%s: expected the result '%s' as event, message and response, but got %s", name, expected,
					results)
			.containsOnly(expected);
	}

	@Test
	void valuesCsvShouldListEverySampleValue() throws IOException {
		assertThat(new ClassPathResource("values.csv").getContentAsString(StandardCharsets.UTF_8)
			.lines()
			.filter((line) -> !line.startsWith("#"))
			.map((line) -> line.split(",")[0].strip())).containsExactlyInAnyOrderElementsOf(SAMPLES.keySet());
	}

	@Test
	void manualShouldDocumentEachValueThatChangesInTransit() {
		assertThat(Project.ROOT.resolve("docs/messages.md")).content(StandardCharsets.UTF_8)
			.contains(SAMPLES.values().stream().map(Sample::manual).filter(Objects::nonNull).toList());
	}

	@ParameterizedTest
	@EnumSource(Route.class)
	void receiverShouldReadTheCommonFieldsWhenItExpectsADifferentRecordType(Route route) throws InterruptedException {
		assertThat(send(route, new Before("a", "b"), After.class)).isEqualTo(new After("a", 0));
	}

	@ParameterizedTest
	@EnumSource(names = { "MESSAGE", "RESPONSE" })
	void whenAMapIsReadAsARecordShouldIgnoreUnknownKeys(Route route) throws InterruptedException {
		assertThat(send(route, Map.of("text", "a", "removed", "b"), After.class)).isEqualTo(new After("a", 0));
	}

	@ParameterizedTest
	@EnumSource(Route.class)
	void receiverShouldRejectAValueThatSharesNoFieldWithTheExpectedType(Route route) throws InterruptedException {
		assertThat(send(route, new Unrelated("a"), After.class)).isNull();
	}

	private Object send(Route route, Object value, Class<?> type) throws InterruptedException {
		return route.send(value, type, this.senders.get(route), this.receiver);
	}

	private String send(Sample sample, Route route, CapturedOutput output) throws InterruptedException {
		int start = output.length();
		Object received;
		try {
			send(route, sample.value(), sample.value().getClass());
			received = send(route, sample.value(), sample.value().getClass());
		}
		catch (IllegalArgumentException ex) {
			return "throws";
		}
		List<String> log = Warnings.in(output.toString().substring(start));
		List<String> warnings = log.stream()
			.filter((line) -> line.contains("its own JSON") || line.contains("does not arrive whole"))
			.toList();
		assertThat(warnings).noneMatch((line) -> line.contains("confidential") || line.contains("fields []"));
		if (received != null && output.toString().contains("a received " + received.getClass().getName())) {
			assertThat(log).singleElement().asString().contains("final fields");
		}
		if (!warnings.isEmpty()) {
			return (warnings.size() == 1) ? "warns" : warnings.size() + " warnings";
		}
		if (received == null) {
			return "lost";
		}
		if (!log.isEmpty() || output.toString().contains("a received " + received.getClass().getName())) {
			return "only the receiver warns";
		}
		if (isEqual(received, sample.value())) {
			return "equal";
		}
		return isEqual(received, sample.changed()) ? "changed" : "changed in silence";
	}

	private static boolean isEqual(Object actual, Object expected) {
		RecursiveComparator fields = new RecursiveComparator(RecursiveComparisonConfiguration.builder()
			.withEqualsForType(Objects::equals, ProblemDetail.class)
			.withComparatorForType(Double::compare, Double.class)
			.build());
		return expected != null && fields.compare(actual, expected) == 0 && fields.compare(expected, actual) == 0;
	}

	@ClusterEvent("upgraded")
	record Before(String text, String removed) {
	}

	@ClusterEvent("upgraded")
	record After(String text, int added) {
	}

	@ClusterEvent("upgraded")
	record Unrelated(String colour) {
	}

}
