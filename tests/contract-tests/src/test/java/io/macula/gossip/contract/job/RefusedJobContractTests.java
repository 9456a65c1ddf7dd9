package io.macula.gossip.contract.job;

import java.util.stream.Stream;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import jakarta.annotation.PostConstruct;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.service.annotation.PostExchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that an application does not start if {@link LeaderOnly} would drop work or have
 * no effect. A standalone instance drops nothing, and starts.
 */
@ExtendWith(OutputCaptureExtension.class)
class RefusedJobContractTests {

	private final Cluster cluster = Cluster.onLoopback();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	static Stream<Arguments> mistakes() {
		return Stream.of(Arguments.of(Listening.class, "container"), Arguments.of(Serving.class, "isLeader()"),
				Arguments.of(Exchanging.class, "isLeader()"), Arguments.of(Handling.class, "getLeader()"),
				Arguments.of(Constructing.class, "ApplicationReadyEvent"),
				Arguments.of(Observing.class, "@EventListener"), Arguments.of(Queueing.class, "container"),
				Arguments.of(Initializing.class, "ApplicationReadyEvent"),
				Arguments.of(Destroying.class, "remove @LeaderOnly"), Arguments.of(Closing.class, "destroyMethod"),
				Arguments.of(AutoClosing.class, "destroyMethod"));
	}

	@ParameterizedTest
	@MethodSource("mistakes")
	void methodThatCannotBeLeaderOnlyShouldBeRefused(Class<?> bean, String fix, CapturedOutput output) {
		assertThatException().isThrownBy(() -> this.cluster.start(Shop.class, (beans) -> beans.registerBean(bean),
				"macula.gossip.leader.enabled=true"));
		assertThat(output).contains("APPLICATION FAILED TO START", fix).containsAnyOf(bean.getSimpleName(), "Ledger");
		assertThat(this.cluster.start(Shop.class, (beans) -> beans.registerBean(bean), "macula.gossip.standalone=true")
			.isRunning()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(classes = { Ledger.class, NotClosing.class })
	void methodThatOnlyResemblesAMistakeShouldStart(Class<?> bean) {
		assertThat(
				this.cluster.start(Shop.class, (beans) -> beans.registerBean(bean), "macula.gossip.leader.enabled=true")
					.isRunning())
			.isTrue();
	}

	@Test
	void leaderShouldNeedTheApplicationsName(CapturedOutput output) {
		String[] unnamed = { "spring.application.name=", "macula.gossip.leader.enabled=true" };
		assertThatException().isThrownBy(() -> this.cluster.start(Shop.class, unnamed));
		assertThat(output).contains("APPLICATION FAILED TO START", "Set spring.application.name");
		assertThat(
				this.cluster.start(Shop.class, StringUtils.addStringToArray(unnamed, "macula.gossip.standalone=true"))
					.isRunning())
			.isTrue();
	}

	@EnableAutoConfiguration
	static class Shop {

	}

	static class Listening {

		@LeaderOnly
		@MessageMapping("orders")
		void run() {
		}

	}

	static class Serving {

		@LeaderOnly
		@PostMapping
		void run() {
		}

	}

	static class Exchanging {

		@LeaderOnly
		@PostExchange
		void run() {
		}

	}

	static class Handling {

		@LeaderOnly
		@GossipHandler("orders")
		void run(String order) {
		}

	}

	static class Constructing {

		@LeaderOnly
		@PostConstruct
		void run() {
		}

	}

	static class Queueing {

		@LeaderOnly
		@SqsListener("orders")
		void run(String order) {
		}

	}

	public static class Ledger {

		@LeaderOnly
		public void open() {
		}

		@LeaderOnly
		public void close() {
		}

	}

	static class Initializing {

		@Bean(initMethod = "open", destroyMethod = "")
		Ledger ledger() {
			return new Ledger();
		}

	}

	static class Destroying {

		@Bean(destroyMethod = "open")
		Ledger ledger() {
			return new Ledger();
		}

	}

	static class Closing {

		@Bean
		Ledger ledger() {
			return new Ledger();
		}

	}

	static class AutoClosing extends Ledger implements AutoCloseable {

	}

	static class NotClosing {

		@Bean(destroyMethod = "")
		Ledger ledger() {
			return new Ledger();
		}

	}

	static class Observing implements GossipListener {

		@LeaderOnly
		@Override
		public void onNodeDown(NodeDownEvent event) {
		}

	}

}
