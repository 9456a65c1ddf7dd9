package io.macula.gossip.integration.aop;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.Advisor;
import org.springframework.aop.aspectj.AspectJExpressionPointcutAdvisor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests the advice for an application whose aspect also matches the starter's beans.
 */
@ExtendWith(OutputCaptureExtension.class)
class BroadPointcutIT {

	private static final String EXCLUSION = "&& !within(io.macula.gossip..*)";

	@ParameterizedTest
	@ValueSource(strings = { "execution(* *..service..*.*(..))", "bean(*Service)",
			"(bean(*Service) || within(*..leader..*))", "execution(* *..Leadership.*(..))" })
	void failureShouldNameAFixThatWorks(String pointcut, CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> start(pointcut));
		assertThat(output).contains("APPLICATION FAILED TO START", "the starter's class io.macula.gossip.", "pointcut",
				EXCLUSION);
		try (ConfigurableApplicationContext context = start(pointcut + " " + EXCLUSION)) {
			assertThat(context.getBean(GossipClusterService.class).isRunning()).isTrue();
		}
	}

	@Test
	void finalClassOfTheApplicationShouldGetNoSuchAdvice(CapturedOutput output) {
		assertThatRuntimeException().isThrownBy(() -> start("bean(journal)"));
		assertThat(output).contains("Cannot subclass final class").doesNotContain(EXCLUSION);
	}

	private static ConfigurableApplicationContext start(String pointcut) {
		AspectJExpressionPointcutAdvisor aspect = new AspectJExpressionPointcutAdvisor();
		aspect.setExpression(pointcut);
		aspect.setAdvice((MethodInterceptor) MethodInvocation::proceed);
		ApplicationContextInitializer<GenericApplicationContext> beans = (context) -> {
			context.registerBean(Advisor.class, () -> aspect);
			context.registerBean("journal", StringBuilder.class, () -> new StringBuilder());
		};
		return new SpringApplicationBuilder(Application.class).initializers(beans)
			.run("--macula.gossip.standalone=true", "--macula.gossip.interfaces=127.0.0.1");
	}

	@ImportAutoConfiguration({ AopAutoConfiguration.class, GossipAutoConfiguration.class,
			GossipLeaderAutoConfiguration.class })
	static class Application {

	}

}
