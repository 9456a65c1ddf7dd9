package io.macula.gossip.contract.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.xml.XmlBeanDefinitionReader;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.environment.EnvironmentManager;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.io.FileSystemResource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests Spring Cloud's refresh. The node then has the metadata that it would have after a
 * restart with the new files.
 */
@ExtendWith(OutputCaptureExtension.class)
class MetadataRefreshContractIT {

	private static final String NAME = "macula.gossip.metadata";

	private static final String YAML = """
			macula.gossip.metadata:
			  branch: ${git.branch:none}
			  weight: "%d"
			""";

	private final Cluster cluster = Cluster.inMemory();

	@TempDir
	private Path directory;

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void refreshShouldKeepTheEntriesOfTheApplicationsConfigurer(boolean xml, CapturedOutput output) throws IOException {
		ApplicationContext context = start(YAML.formatted(1), xml ? xmlConfigurer() : configurer("own"));
		assertThat(metadata(context)).isEqualTo(Map.of("zone", "north", "branch", "main", "weight", "1"));
		refresh(context, YAML.formatted(2));
		assertThat(metadata(context)).isEqualTo(Map.of("zone", "north", "branch", "main", "weight", "2"));
		refresh(context, "");
		assertThat(metadata(context)).isEqualTo(Map.of("zone", "north"));
		assertThat(Warnings.in(output)).isEmpty();
	}

	/**
	 * Spring Boot uses the sources of a configurer only if it is the only one.
	 */
	@Test
	void withTwoConfigurersARefreshShouldReadOnlyTheEnvironment() throws IOException {
		ApplicationContext context = start(YAML.formatted(1), configurer("first").andThen(configurer("second")));
		assertThat(metadata(context)).isEqualTo(Map.of("branch", "none", "weight", "1"));
		refresh(context, YAML.formatted(2));
		assertThat(metadata(context)).isEqualTo(Map.of("branch", "none", "weight", "2"));
	}

	@Test
	void emptyHeadingShouldCountAsNoMetadata() throws IOException {
		String empty = "macula.gossip.metadata:\n  # weight: 1\n";
		ApplicationContext context = start(empty, (beans) -> {
		});
		refresh(context, empty);
		refresh(context, YAML.formatted(1));
		assertThat(metadata(context)).isEqualTo(Map.of("branch", "none", "weight", "1"));
		refresh(context, empty);
		assertThat(metadata(context)).isEmpty();
	}

	@Test
	void refreshShouldReadTheNewFilesAlthoughTheConfigurerHasACopyOfTheSources() throws IOException {
		ApplicationContext context = start(YAML.formatted(1), configurerWithACopy((sources) -> {
		}));
		refresh(context, "macula.gossip.metadata.weight: \"2\"\n");
		assertThat(metadata(context)).isEqualTo(Map.of("weight", "2"));
	}

	@Test
	void refreshShouldFollowAddedAndRemovedSourcesAlthoughTheConfigurerHasACopy() throws IOException {
		String first = YAML.formatted(1) + "---\n";
		ApplicationContext context = start(first + YAML.formatted(2), configurerWithACopy((sources) -> {
		}));
		refresh(context, YAML.formatted(1));
		assertThat(metadata(context)).containsEntry("weight", "1");
		refresh(context, first + first + YAML.formatted(3));
		assertThat(metadata(context)).containsEntry("weight", "3");
		context.getBean(EnvironmentManager.class).setProperty(NAME + ".weight", "4");
		assertThat(metadata(context)).containsEntry("weight", "4");
	}

	@Test
	void sourcesThatTheConfigurerAddsToItsCopyShouldKeepTheirPrecedence() throws IOException {
		ApplicationContext context = start(YAML.formatted(1), configurerWithACopy((sources) -> {
			sources.addFirst(new MapPropertySource("overrides", Map.of(NAME + ".branch", "main")));
			sources.addLast(new MapPropertySource("defaults", Map.of(NAME + ".zone", "north", NAME + ".weight", "0")));
		}));
		assertThat(metadata(context)).isEqualTo(Map.of("zone", "north", "branch", "main", "weight", "1"));
		refresh(context, YAML.formatted(2));
		assertThat(metadata(context)).isEqualTo(Map.of("zone", "north", "branch", "main", "weight", "2"));
	}

	@Test
	void sourceWithTheNameOfAConfigurersSourceShouldHideNoEntries() throws IOException {
		ApplicationContext context = start(YAML.formatted(1), source("environmentProperties", Map.of("shelf", "1")));
		refresh(context, YAML.formatted(2));
		assertThat(metadata(context)).isEqualTo(Map.of("branch", "none", "weight", "2"));
	}

	/**
	 * Before Spring Boot 4.2, empty braces in {@code SPRING_APPLICATION_JSON} are such a
	 * value.
	 */
	@Test
	void headingWhoseValueIsAMapShouldNotFailTheRefresh() throws IOException {
		ApplicationContext context = start(YAML.formatted(1), source("own", Map.of(NAME, Map.of())));
		refresh(context, YAML.formatted(2));
		assertThat(metadata(context)).isEqualTo(Map.of("branch", "none", "weight", "2"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "weight=2", "' '" })
	void headingWithAValueShouldFailTheRefreshAndKeepTheMetadata(String value) throws IOException {
		ApplicationContext context = start(YAML.formatted(1), (beans) -> {
		});
		assertThatException().isThrownBy(() -> refresh(context, NAME + ": " + value + "\n"));
		assertThat(metadata(context)).isEqualTo(Map.of("branch", "none", "weight", "1"));
	}

	private Consumer<GenericApplicationContext> configurer(String name) throws IOException {
		PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
		configurer.setLocation(new FileSystemResource(writeOwnProperties()));
		return (beans) -> beans.registerBean(name, PropertySourcesPlaceholderConfigurer.class, () -> configurer);
	}

	private static Consumer<GenericApplicationContext> configurerWithACopy(Consumer<MutablePropertySources> change) {
		return (beans) -> {
			MutablePropertySources sources = new MutablePropertySources(beans.getEnvironment().getPropertySources());
			change.accept(sources);
			PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
			configurer.setPropertySources(sources);
			beans.registerBean(PropertySourcesPlaceholderConfigurer.class, () -> configurer);
		};
	}

	private static Consumer<GenericApplicationContext> source(String name, Map<String, Object> properties) {
		return (beans) -> beans.getEnvironment().getPropertySources().addLast(new MapPropertySource(name, properties));
	}

	private Consumer<GenericApplicationContext> xmlConfigurer() throws IOException {
		Path file = Files.writeString(this.directory.resolve("beans.xml"), """
				<beans xmlns="http://www.springframework.org/schema/beans"
						xmlns:context="http://www.springframework.org/schema/context"
						xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="
						http://www.springframework.org/schema/beans
						https://www.springframework.org/schema/beans/spring-beans.xsd
						http://www.springframework.org/schema/context
						https://www.springframework.org/schema/context/spring-context.xsd">
					<context:property-placeholder location="%s"/>
				</beans>
				""".formatted(writeOwnProperties().toUri()));
		return (beans) -> new XmlBeanDefinitionReader(beans).loadBeanDefinitions(new FileSystemResource(file));
	}

	private Path writeOwnProperties() throws IOException {
		return Files.writeString(this.directory.resolve("own.properties"),
				"macula.gossip.metadata.zone=north\ngit.branch=main\n");
	}

	private ApplicationContext start(String yaml, Consumer<GenericApplicationContext> beans) throws IOException {
		return this.cluster.start(Application.class, beans, "spring.config.additional-location=" + write(yaml).toUri());
	}

	private void refresh(ApplicationContext context, String yaml) throws IOException {
		write(yaml);
		context.getBean(ContextRefresher.class).refresh();
	}

	/**
	 * Spring Cloud keeps the old values of a file that has become empty.
	 */
	private Path write(String yaml) throws IOException {
		return Files.writeString(this.directory.resolve("application.yml"), yaml + "shop: books\n");
	}

	private static Map<String, String> metadata(ApplicationContext context) {
		return Cluster.service(context).getMetadata();
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
