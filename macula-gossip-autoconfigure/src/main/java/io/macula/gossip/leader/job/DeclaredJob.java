package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import io.macula.gossip.leader.LeaderOnly;

import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.StringUtils;

/**
 * A {@link LeaderOnly} method that Spring calls on this instance: a scheduled one or a
 * start-up task.
 *
 * @param name its {@linkplain Job#name() name}
 * @param startUpTask whether it runs once
 * @param schedules its cron expressions
 */
public record DeclaredJob(String name, boolean startUpTask, List<CronSchedule> schedules) {

	/**
	 * Describe a method, unless only the application calls it or its schedule is off.
	 */
	static Optional<DeclaredJob> of(Job job, Method method, ConfigurableListableBeanFactory beans) {
		boolean scheduling = isSchedulingEnabled(beans);
		List<CronSchedule> schedules = scheduling ? schedules(job.name(), method, beans) : List.of();
		FirstRun firstRun = job.firstRun();
		boolean called = !schedules.isEmpty() || (firstRun != null && (scheduling || !firstRun.scheduled()));
		return called ? Optional.of(new DeclaredJob(job.name(), job.isStartUpTask(), schedules)) : Optional.empty();
	}

	static boolean isSchedulingEnabled(ConfigurableListableBeanFactory beans) {
		// By type, because the bean's name differs between Spring 6 and 7
		return beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false).length > 0;
	}

	private static List<CronSchedule> schedules(String job, Method method, ConfigurableBeanFactory beans) {
		EmbeddedValueResolver values = new EmbeddedValueResolver(beans);
		List<CronSchedule> schedules = new ArrayList<>();
		for (Scheduled scheduled : AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class)) {
			String cron = Objects.toString(values.resolveStringValue(scheduled.cron()), "");
			// Spring reports an invalid expression, and "-" turns the job off
			if (CronExpression.isValidExpression(cron)) {
				String zone = Objects.toString(values.resolveStringValue(scheduled.zone()), "");
				ZoneId declared = zone.isBlank() ? ZoneId.systemDefault()
						: StringUtils.parseTimeZoneString(zone).toZoneId();
				schedules.add(new CronSchedule(job, CronExpression.parse(cron), declared,
						zone.isBlank() ? scheduled.scheduler() : null));
			}
		}
		return schedules;
	}

}
