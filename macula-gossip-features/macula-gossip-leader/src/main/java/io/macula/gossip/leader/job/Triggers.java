package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.macula.gossip.leader.LeaderOnly;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * How Spring calls a {@link LeaderOnly} method.
 *
 * @param startUpCall whether it is a runner, or a listener of a start-up event
 * @param once whether it is {@code @Scheduled} with only an initial delay
 * @param recurring whether it is {@code @Scheduled} with a period or a cron expression
 */
public record Triggers(boolean startUpCall, boolean once, boolean recurring) {

	/**
	 * By name, because most are Spring Boot's.
	 */
	private static final Set<String> START_UP_TYPES = Set.of(ContextRefreshedEvent.class.getName(),
			"org.springframework.boot.context.event.ApplicationStartedEvent",
			"org.springframework.boot.context.event.ApplicationReadyEvent",
			"org.springframework.boot.ApplicationArguments");

	private static final Map<String, String> START_UP_METHODS = Map.of("run",
			"org.springframework.boot.CommandLineRunner", "afterSingletonsInstantiated",
			SmartInitializingSingleton.class.getName());

	boolean isScheduled() {
		return this.once || this.recurring;
	}

	static Triggers of(Method method, ConfigurableListableBeanFactory beans) {
		Set<Scheduled> schedules = isSchedulingEnabled(beans)
				? AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class) : Set.of();
		boolean once = false;
		boolean recurring = false;
		for (Scheduled schedule : schedules) {
			String cron = resolve(schedule.cron(), beans);
			boolean periodic = schedule.fixedDelay() >= 0 || schedule.fixedRate() >= 0
					|| !resolve(schedule.fixedDelayString(), beans).isEmpty()
					|| !resolve(schedule.fixedRateString(), beans).isEmpty();
			once |= cron.isEmpty() && !periodic;
			recurring |= periodic || CronExpression.isValidExpression(cron);
		}
		return new Triggers(isStartUpCall(method), once, recurring);
	}

	public static boolean isSchedulingEnabled(ConfigurableListableBeanFactory beans) {
		// By type, because the bean's name differs between Spring 6 and 7
		return beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false).length > 0;
	}

	/**
	 * Spring ignores an attribute that resolves to an empty text.
	 */
	private static String resolve(String attribute, ConfigurableListableBeanFactory beans) {
		try {
			return StringUtils.hasText(attribute)
					? Objects.toString(new EmbeddedValueResolver(beans).resolveStringValue(attribute), "") : "";
		}
		catch (RuntimeException ex) {
			// Spring reports it, with the method's name
			return attribute;
		}
	}

	private static boolean isStartUpCall(Method method) {
		EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		Class<?>[] declared = (listener != null && listener.classes().length > 0) ? listener.classes()
				: method.getParameterTypes();
		return Stream.of(declared).map(Class::getName).anyMatch(START_UP_TYPES::contains)
				|| ClassUtils.getAllInterfacesForClassAsSet(method.getDeclaringClass())
					.stream()
					.anyMatch((type) -> type.getName().equals(START_UP_METHODS.get(method.getName())));
	}

}
