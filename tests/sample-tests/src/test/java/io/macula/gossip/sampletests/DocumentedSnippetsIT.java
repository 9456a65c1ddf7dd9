package io.macula.gossip.sampletests;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compiles the documentation's Java snippets. A snippet that is only a method or a
 * statement is wrapped in a class first. {@link GuideIT} covers the snippets that are
 * complete files.
 */
class DocumentedSnippetsIT {

	private static final Pattern SNIPPET = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);

	private static final Pattern TYPE = Pattern.compile("(?m)^(?:@\\w+.*\\n)*(?:class|enum|interface|record) ");

	private static final Pattern METHOD = Pattern.compile("(?m)^@\\w+.*\\n(?!class|interface|record)");

	private static final String IMPORTS = """
			import io.macula.gossip.*;
			import io.macula.gossip.beam.*;
			import com.fasterxml.jackson.annotation.JsonProperty;
			import com.github.benmanes.caffeine.cache.*;
			import io.macula.gossip.cache.ClusterCaches;
			import org.springframework.cache.caffeine.CaffeineCache;
			import org.springframework.cache.concurrent.ConcurrentMapCache;
			import org.springframework.cache.support.SimpleCacheManager;
			import io.macula.gossip.etf.*;
			import io.macula.gossip.event.*;
			import io.macula.gossip.leader.*;
			import io.macula.gossip.sample.SampleApplication;
			import io.macula.gossip.service.*;
			import io.macula.gossip.test.*;
			import io.micrometer.core.instrument.Meter;
			import io.micrometer.core.instrument.config.MeterFilter;
			import java.net.URI;
			import java.io.IOException;
			import java.io.InputStream;
			import java.net.Socket;
			import org.springframework.boot.health.contributor.*;
			import java.nio.file.*;
			import java.time.*;
			import java.util.List;
			import java.util.Map;
			import java.util.Optional;
			import java.util.concurrent.*;
			import java.util.function.Supplier;
			import org.junit.jupiter.api.Test;
			import org.quartz.*;
			import org.quartz.Scheduler;
			import org.quartz.listeners.TriggerListenerSupport;
			import org.slf4j.*;
			import org.springframework.beans.factory.annotation.*;
			import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
			import org.springframework.boot.test.context.*;
			import org.springframework.cloud.client.loadbalancer.*;
			import org.springframework.cloud.loadbalancer.core.*;
			import org.springframework.context.ConfigurableApplicationContext;
			import org.springframework.context.annotation.*;
			import org.springframework.context.event.*;
			import org.springframework.core.annotation.Order;
			import org.springframework.cache.annotation.*;
			import org.springframework.jdbc.core.simple.JdbcClient;
			import org.springframework.jms.annotation.JmsListener;
			import org.springframework.jms.config.JmsListenerEndpointRegistry;
			import org.springframework.jms.listener.DefaultMessageListenerContainer;
			import org.springframework.messaging.simp.SimpMessagingTemplate;
			import org.springframework.scheduling.TaskScheduler;
			import org.springframework.scheduling.annotation.*;
			import org.springframework.scheduling.concurrent.*;
			import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
			import org.springframework.security.config.Customizer;
			import org.springframework.security.config.annotation.web.builders.HttpSecurity;
			import org.springframework.security.web.SecurityFilterChain;
			import org.testcontainers.containers.*;
			import org.testcontainers.containers.wait.strategy.Wait;
			import org.testcontainers.images.builder.ImageFromDockerfile;
			import org.testcontainers.lifecycle.Startables;
			import static org.awaitility.Awaitility.await;
			import com.hazelcast.core.HazelcastInstance;
			import org.springframework.session.MapSessionRepository;
			import org.springframework.session.config.annotation.web.http.EnableSpringHttpSession;
			import org.springframework.stereotype.*;
			import org.springframework.transaction.annotation.*;
			import org.springframework.transaction.event.*;
			import org.springframework.transaction.support.TransactionTemplate;
			import org.springframework.web.bind.annotation.*;
			import org.springframework.web.client.*;
			import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
			import static org.assertj.core.api.Assertions.assertThat;
			""";

	private static final String METHODS = """
			class Snippet {
			%s
			}
			""";

	private static final String STATEMENTS = """
			class Snippet {

				private static final Logger log = LoggerFactory.getLogger(Snippet.class);

				void run(GossipClusterService cluster, NodeName node) {
			%s
				}

				record Quote(String symbol) {
				}

				record Price(String symbol, int cents) {
				}

				private Object quote(String name) {
					return name;
				}

			}
			""";

	@TempDir
	private Path classes;

	@TestFactory
	Stream<DynamicTest> everySnippetShouldCompile() throws IOException {
		return compileSnippetsOf(Project.ROOT);
	}

	@TestFactory
	@Requires(Baseline.class)
	Stream<DynamicTest> everySnippetOfTheBaselineShouldCompile() throws IOException {
		return compileSnippetsOf(Baseline.DIRECTORY);
	}

	private Stream<DynamicTest> compileSnippetsOf(Path checkout) throws IOException {
		List<DynamicTest> tests = new ArrayList<>();
		for (Path document : documents(checkout)) {
			for (String snippet : snippets(document)) {
				String name = checkout.relativize(document) + ": " + snippet.lines().limit(3).toList();
				tests.add(DynamicTest.dynamicTest(name, () -> assertThat(problems(snippet)).isEmpty()));
			}
		}
		assertThat(tests).hasSizeGreaterThanOrEqualTo(4);
		return tests.stream();
	}

	@Test
	void whenSnippetIsInvalidShouldReportTheCompilerError() {
		assertThat(problems("@Bean\nGossipClusterService none(GossipClusterBuilder builder) {\n\treturn builder;\n}\n"))
			.contains("incompatible types");
		assertThat(problems("cluster.getMembers();\n")).contains("getMembers");
	}

	private String problems(String snippet) {
		JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
		StringWriter output = new StringWriter();
		compiler
			.getTask(output, null, null,
					List.of("-proc:none", "-d", this.classes.toString(), "-classpath",
							System.getProperty("java.class.path") + File.pathSeparator
									+ System.getProperty("snippet.class.path", "")),
					null, List.of(new Source(IMPORTS + wrapped(snippet))))
			.call();
		return output.toString();
	}

	private static String wrapped(String snippet) {
		if (TYPE.matcher(snippet).lookingAt()) {
			return snippet;
		}
		return (METHOD.matcher(snippet).lookingAt() ? METHODS : STATEMENTS).formatted(snippet);
	}

	static List<String> snippets(Path document) throws IOException {
		return SNIPPET.matcher(Files.readString(document))
			.results()
			.map((found) -> found.group(1))
			.filter((snippet) -> !snippet.startsWith("package "))
			.toList();
	}

	private static List<Path> documents(Path checkout) throws IOException {
		List<Path> documents = new ArrayList<>();
		documents.add(checkout.resolve("README.md"));
		try (Stream<Path> files = Files.walk(checkout.resolve("docs"))) {
			files.filter((file) -> file.toString().endsWith(".md")).sorted().forEach(documents::add);
		}
		return documents;
	}

	/**
	 * An in-memory source file.
	 */
	private static final class Source extends SimpleJavaFileObject {

		private final String text;

		private Source(String text) {
			super(URI.create("string:///Snippet.java"), JavaFileObject.Kind.SOURCE);
			this.text = text;
		}

		@Override
		public CharSequence getCharContent(boolean ignoreEncodingErrors) {
			return this.text;
		}

	}

}
