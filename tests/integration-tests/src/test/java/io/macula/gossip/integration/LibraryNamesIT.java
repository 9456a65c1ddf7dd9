package io.macula.gossip.integration;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import com.hazelcast.spi.properties.ClusterProperty;
import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.leader.job.CallsInProgress;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.asm.ClassReader;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each class, package and property that our code names in a string exists in
 * its library. The strings come from our class files, so a new one is checked too. If its
 * library is not on the class path, let this module's POM copy it to
 * {@code target/libraries}.
 */
class LibraryNamesIT {

	private static final Path COPIED = Path.of("target/libraries");

	private static final int UTF8_CONSTANT = 1;

	private static final Set<String> strings = new TreeSet<>();

	private static Jars libraries;

	@BeforeAll
	static void read() throws IOException {
		for (Resource file : new PathMatchingResourcePatternResolver()
			.getResources("classpath*:io/macula/gossip/**/*.class")) {
			if (!file.getURL().toString().matches(".*/(test-classes|gossip/testing)/.*")) {
				strings.addAll(stringsIn(file));
			}
		}
		Stream<Path> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.map(Path::of);
		libraries = Jars.of(Stream.concat(classPath, filesIn(COPIED)));
	}

	@Test
	void eachClassShouldExist() throws IOException {
		List<String> onlyInSpringBoot3 = List.of(
				"org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration",
				"org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration",
				"org.springframework.boot.actuate.health.ReactiveHealthIndicator",
				"org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration");
		assertThat(matching("(?!io\\.macula\\.)([a-z][a-z0-9]*\\.){2,}[A-Z][\\w$]*"))
			.filteredOn((name) -> Runtime.version().feature() >= 21 || !name.startsWith("java.lang.Thread$Builder"))
			.filteredOn((name) -> !libraries.classes().contains(name) && !ClassUtils.isPresent(name, null))
			.as("classes that no library has")
			.containsExactlyInAnyOrderElementsOf(onlyInSpringBoot3);
		assertThat(onlyInSpringBoot3).as("classes of Spring Boot 3")
			.allMatch(Jars.of(filesIn(COPIED.resolve("boot3"))).classes()::contains);
	}

	@Test
	void eachPackageShouldHaveClasses() {
		assertThat(matching("(?!io\\.macula\\.)(com|io|jakarta|net|org|redis)\\.([a-z0-9]+\\.)+"))
			.filteredOn((prefix) -> libraries.classes().stream().noneMatch((name) -> name.startsWith(prefix)))
			.as("packages that no library has, other than those in libraries.md")
			.containsExactlyInAnyOrder("io.sixhours.memcached.", "org.infinispan.jcache.remote.");
	}

	@Test
	void eachSpringPropertyShouldBeDeclared() throws IOException {
		Set<String> known = new HashSet<>(libraries.properties());
		// These are missing from the configuration metadata
		known.addAll(stringsIn(classFile(ConditionalOnBlockingDiscoveryEnabled.class.getName())));
		known.add(EnableAutoConfiguration.ENABLED_OVERRIDE_PROPERTY);
		// Keys of a node's metadata look like properties
		known.addAll(stringsIn(classFile(ServiceMetadata.class.getName())));
		assertThat(matching("(?!management\\.health\\.gossip\\.)(eureka|management|server|spring)(\\.[a-z0-9-]+)+"))
			.map((name) -> name.replaceFirst("(?<=\\.path-mapping)\\..*", ""))
			.filteredOn((name) -> known.stream().noneMatch((each) -> each.equals(name) || each.startsWith(name + ".")))
			.as("properties that no library declares")
			.isEmpty();
	}

	@Test
	void eachHazelcastPropertyShouldBeReadByHazelcast() throws IOException {
		Set<String> known = stringsIn(classFile(ClusterProperty.class.getName()));
		known.addAll(stringsIn(classFile("com.hazelcast.instance.impl.DefaultAddressPicker")));
		assertThat(matching("hazelcast(\\.\\w+){2,}")).as("properties that Hazelcast reads").allMatch(known::contains);
	}

	@ParameterizedTest
	@ValueSource(strings = { "kotlin.coroutines.jvm.internal.BaseContinuationImpl",
			"io.reactivex.rxjava3.internal.operators.single.SingleFromCallable" })
	void frameOfAReactiveLibraryShouldBeRecognized(String type) {
		assertThat(type).matches(libraries.classes()::contains, "is a class of its library");
		Object stack = new StackTraceElement[] { new StackTraceElement(type, "run", null, -1) };
		assertThat(ReflectionTestUtils.<Boolean>invokeMethod(CallsInProgress.class, "isReactive", stack)).isTrue();
	}

	private static List<String> matching(String pattern) {
		List<String> found = strings.stream().filter(Pattern.compile(pattern).asMatchPredicate()).toList();
		assertThat(found).as("our strings that match %s", pattern).isNotEmpty();
		return found;
	}

	private static Resource classFile(String type) {
		return new ClassPathResource(ClassUtils.convertClassNameToResourcePath(type) + ".class");
	}

	/**
	 * The constant pool also has the values of annotations. A class that the compiler has
	 * checked is written with slashes there.
	 */
	private static Set<String> stringsIn(Resource classFile) throws IOException {
		byte[] bytes = classFile.getContentAsByteArray();
		ClassReader reader = new ClassReader(bytes);
		Set<String> found = new HashSet<>();
		for (int item = 1; item < reader.getItemCount(); item++) {
			int offset = reader.getItem(item);
			if (offset > 0 && bytes[offset - 1] == UTF8_CONSTANT) {
				found.add(new DataInputStream(new ByteArrayInputStream(bytes, offset, bytes.length)).readUTF());
			}
		}
		return found;
	}

	private static Stream<Path> filesIn(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			return files.toList().stream();
		}
	}

	/**
	 * The names in some jars. No class is loaded, so a jar needs none of its
	 * dependencies.
	 */
	private record Jars(Set<String> classes, Set<String> properties) {

		static Jars of(Stream<Path> files) throws IOException {
			Jars jars = new Jars(new HashSet<>(), new HashSet<>());
			for (Path file : files.filter((each) -> each.toString().endsWith(".jar")).toList()) {
				try (ZipFile jar = new ZipFile(file.toFile())) {
					jars.add(jar);
				}
			}
			return jars;
		}

		private void add(ZipFile jar) throws IOException {
			jar.stream()
				.map(ZipEntry::getName)
				.filter((name) -> name.endsWith(".class"))
				.forEach((name) -> this.classes.add(name.substring(0, name.lastIndexOf('.')).replace('/', '.')));
			ZipEntry metadata = jar.getEntry("META-INF/spring-configuration-metadata.json");
			if (metadata == null) {
				return;
			}
			for (JsonNode property : JsonMapper.shared().readTree(jar.getInputStream(metadata)).path("properties")) {
				// A removed property stays in the metadata, with this level
				if (!property.at("/deprecation/level").asString("").equals("error")) {
					this.properties.add(property.path("name").asString());
				}
			}
		}

	}

}
