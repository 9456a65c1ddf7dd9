package io.macula.gossip.leader.task;

import java.time.Duration;
import java.util.stream.Stream;

import io.macula.gossip.leader.gate.TaskName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.Answers;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link TrackingScheduler}. All instances must know a task by the same name,
 * although the JDK and Spring number the classes that they generate.
 */
class TrackingSchedulerTests {

	static Stream<Arguments> tasks() throws NoSuchMethodException {
		Report report = new Report();
		Runnable lambda = report::run;
		ProxyFactory subclass = new ProxyFactory(report);
		subclass.setProxyTargetClass(true);
		Class<?> jdkProxy = new ProxyFactory(report).getProxy().getClass();
		String name = Report.class.getName();
		return Stream.of(Arguments.of(report, name), Arguments.of(lambda, TrackingSchedulerTests.class.getName()),
				Arguments.of(new ScheduledMethodRunnable(report, "run"), name + ".run"),
				Arguments.of(new ScheduledMethodRunnable(subclass.getProxy(), "run"), name + ".run"),
				Arguments.of(new ScheduledMethodRunnable(report, jdkProxy.getMethod("run")),
						jdkProxy.getPackageName() + "..run"));
	}

	@ParameterizedTest
	@MethodSource("tasks")
	void nameOfATaskShouldHaveNoGeneratedPart(Runnable task, String name) {
		TrackedTasks tasks = mock(TrackedTasks.class, Answers.RETURNS_MOCKS);
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		TrackingScheduler.install(beans, tasks);
		ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
		registrar.setTaskScheduler(mock(TaskScheduler.class));
		beans.getBeanProvider(SchedulingConfigurer.class).forEach((each) -> each.configureTasks(registrar));
		registrar.getScheduler().scheduleAtFixedRate(task, Duration.ofHours(1));
		then(tasks).should().add(eq(new TaskName(name + " PT1H")), any(), any(), any());
	}

	static class Report implements Runnable {

		@Override
		public void run() {
		}

	}

}
