package io.macula.gossip.autoconfigure;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no annotation on a configuration class uses an enum from an optional
 * dependency. On Java 24 and later, Spring Boot 4.0.0 loads such an enum before it checks
 * whether the dependency is present.
 */
class ConfigurationMetadataReadingTests {

	@Test
	void annotationsShouldNotUseEnumsFromOptionalDependencies() throws IOException {
		List<AnnotatedTypeMetadata> elements = new ArrayList<>();
		SimpleMetadataReaderFactory readers = new SimpleMetadataReaderFactory();
		for (Resource file : new PathMatchingResourcePatternResolver()
			.getResources("classpath*:io/macula/gossip/autoconfigure/**/*AutoConfiguration*.class")) {
			AnnotationMetadata type = readers.getMetadataReader(file).getAnnotationMetadata();
			if (type.isAnnotated(Configuration.class.getName())) {
				elements.add(type);
				elements.addAll(type.getAnnotatedMethods(Bean.class.getName()));
			}
		}
		List<String> enums = elements.stream()
			.flatMap((element) -> element.getAnnotations().stream().filter(MergedAnnotation::isDirectlyPresent))
			.flatMap((annotation) -> annotation.asMap(MergedAnnotation.Adapt.CLASS_TO_STRING).values().stream())
			.flatMap((value) -> (value instanceof Object[] values) ? Stream.of(values) : Stream.of(value))
			.filter(Enum.class::isInstance)
			.map((value) -> value.getClass().getName())
			.toList();
		assertThat(enums).isNotEmpty()
			.allMatch((name) -> name
				.matches("(io\\.macula|org\\.springframework\\.(beans|context|core|boot\\.autoconfigure))\\..*"));
	}

}
