package io.macula.gossip.autoconfigure;

import java.util.HashMap;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.autoconfigure.diagnostics.InvalidGossipHandlerFailureAnalyzer;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;

import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an invalid {@link GossipHandler} method fails at start-up, with a report
 * that says how to fix it.
 */
class InvalidGossipHandlerTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withBean("service", GossipClusterService.class, () -> HandlerRecorder.service("default", new HashMap<>()))
		.withUserConfiguration(HandlerRecorder.class);

	@ParameterizedTest
	@MethodSource("wrongHandlers")
	void startUpShouldFailWhenAHandlerMethodIsInvalid(Class<?> bean, String problem, String remedy) {
		this.contextRunner.withBean("wrong", bean).run((context) -> {
			assertThat(context).hasFailed();
			FailureAnalysis analysis = new InvalidGossipHandlerFailureAnalyzer().analyze(context.getStartupFailure());
			assertThat(analysis.getDescription()).contains(problem);
			assertThat(analysis.getAction()).contains(remedy);
		});
	}

	static Stream<Arguments> wrongHandlers() {
		return Stream.of(
				Arguments.of(TwoPayloads.class,
						"TwoPayloads.quote(java.lang.String,int)' of the bean 'wrong' cannot be a @GossipHandler",
						"one payload parameter"),
				Arguments.of(StaticMethod.class, "it is static", "instance method"),
				Arguments.of(Reactive.class, "it returns a stream", "Flux.collectList()"),
				Arguments.of(DuplicateName.class, "messages to 'prices': ", "name or the cluster"),
				Arguments.of(Nameless.class, "handler name ''", "1 to 255 characters"),
				Arguments.of(Hidden.class,
						"HiddenHandler.handle()' cannot be a @GossipHandler: it cannot be called on the proxy of"
								+ " the bean 'hidden'",
						"class-based proxy"),
				Arguments.of(Taken.class, "'taken': The name is taken", "different handler name"),
				Arguments.of(Elsewhere.class, "'elsewhere', but this application's clusters are [default]",
						"Set the cluster"));
	}

	static class TwoPayloads {

		@GossipHandler("prices")
		String quote(String symbol, int cents) {
			return symbol + cents;
		}

	}

	static class StaticMethod {

		@GossipHandler("prices")
		static String quote(String symbol) {
			return symbol;
		}

	}

	static class Reactive {

		@GossipHandler("prices")
		Flux<String> quote(String symbol) {
			return Flux.just(symbol);
		}

	}

	static class DuplicateName {

		@GossipHandler("prices")
		void one() {
		}

		@GossipHandler("prices")
		void two() {
		}

	}

	static class Nameless {

		@GossipHandler("")
		void handle() {
		}

	}

	static class Taken {

		@GossipHandler("taken")
		void handle() {
		}

	}

	static class Elsewhere {

		@GossipHandler(value = "prices", cluster = "elsewhere")
		void handle() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Hidden {

		@Bean
		Runnable hidden() {
			return new HiddenHandler();
		}

		@Bean
		static BeanNameAutoProxyCreator proxies() {
			BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
			proxies.setBeanNames("hidden");
			proxies.setInterceptorNames("interceptor");
			return proxies;
		}

		@Bean
		static MethodInterceptor interceptor() {
			return (invocation) -> invocation.proceed();
		}

	}

	static class HiddenHandler implements Runnable {

		@GossipHandler("prices")
		void handle() {
		}

		@Override
		public void run() {
		}

	}

}
