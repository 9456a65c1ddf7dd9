package io.macula.gossip.contract.injection;

import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests a {@link LeaderOnly} bean that a post-processor needs. Either its task is skipped
 * on a follower, or start-up fails and names the method and a fix that works.
 */
@ExtendWith(OutputCaptureExtension.class)
class EarlyJobContractIT {

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void beanThatAnOrderedPostProcessorNeedsShouldBeRefused(boolean circular, CapturedOutput output) {
		assertThatException()
			.isThrownBy(() -> start(Direct.class, "spring.main.allow-circular-references=" + circular));
		assertThat(output).contains("APPLICATION FAILED TO START", "Migration.run", "ObjectProvider", "@Lazy");
	}

	@ParameterizedTest
	@ValueSource(strings = { "--macula.gossip.standalone=true", "--macula.gossip.enabled=false" })
	void instanceWithoutAClusterShouldGetNoWarning(String mode, CapturedOutput output) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class, Direct.class)
			.run(mode)) {
			assertThat(context.getBean(Migration.class).runs()).isOne();
		}
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { Provided.class, Proxied.class, Unordered.class })
	void beanThatIsCreatedInTimeShouldSkipItsTaskWithoutAWarning(Class<?> postProcessor, CapturedOutput output) {
		ApplicationContext context = start(postProcessor);
		assertThat(context.getBean(Migration.class).runs()).isZero();
		assertThat(Warnings.in(output)).isEmpty();
	}

	/**
	 * The job's dependency is the first bean that the starter's post-processor gets.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void beanThatIsStillInCreationShouldSkipItsTaskWithoutAWarning(boolean circular, CapturedOutput output) {
		ApplicationContext context = start(Unordered.class, "spring.main.allow-circular-references=" + circular);
		assertThat(context.getBean(Migration.class).runs()).isZero();
		assertThat(Warnings.in(output)).isEmpty();
	}

	/**
	 * Start an instance that does not lead.
	 */
	private ApplicationContext start(Class<?> postProcessor, String... properties) {
		return this.cluster.start(Application.class, (beans) -> {
			this.cluster.control(beans);
			beans.registerBean(postProcessor);
		}, StringUtils.concatenateStringArrays(properties, new String[] { "macula.gossip.leader.enabled=true",
				"management.endpoints.web.exposure.include=gossip" }));
	}

	@EnableAutoConfiguration
	@Import({ Migration.class, Schema.class })
	static class Application {

	}

	static class Schema {

	}

	static class Migration {

		private final AtomicInteger runs = new AtomicInteger();

		@Autowired
		Schema schema;

		@LeaderOnly
		@EventListener(ApplicationReadyEvent.class)
		void run() {
			this.runs.incrementAndGet();
		}

		int runs() {
			return this.runs.get();
		}

	}

	interface OrderedPostProcessor extends BeanPostProcessor, Ordered {

		@Override
		default int getOrder() {
			return 0;
		}

	}

	record Direct(Migration migration) implements OrderedPostProcessor {
	}

	record Provided(ObjectProvider<Migration> migration) implements OrderedPostProcessor {
	}

	record Proxied(@Lazy Migration migration) implements OrderedPostProcessor {
	}

	record Unordered(Migration migration) implements BeanPostProcessor {
	}

}
