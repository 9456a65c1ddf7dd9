package io.macula.gossip.leader.job;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Marks a method that Spring runs at every start, so that its first run is caught up on
 * the leader.
 *
 * @param scheduled whether it is a {@code @Scheduled} job, rather than a start-up task
 * @param scheduler the qualifier of its scheduler, or empty for the default one
 * @param recurring whether it has later runs
 */
public record FirstRun(boolean scheduled, String scheduler, boolean recurring) {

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

	static Optional<FirstRun> of(Method method, ConfigurableListableBeanFactory beans) {
		Set<Scheduled> schedules = AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class);
		boolean recurring = schedules.stream().anyMatch((schedule) -> isPeriodic(schedule, beans));
		return schedules.stream()
			.filter((schedule) -> !isSet(schedule.cron(), beans))
			.map((schedule) -> new FirstRun(true, schedule.scheduler(), recurring))
			.findFirst()
			.or(() -> Optional.ofNullable(isStartUpTask(method) ? new FirstRun(false, "", false) : null));
	}

	private static boolean isPeriodic(Scheduled schedule, ConfigurableListableBeanFactory beans) {
		return schedule.fixedDelay() >= 0 || schedule.fixedRate() >= 0 || isSet(schedule.fixedDelayString(), beans)
				|| isSet(schedule.fixedRateString(), beans);
	}

	/**
	 * Spring ignores an attribute that resolves to an empty text. Without scheduling it
	 * resolves none.
	 */
	private static boolean isSet(String attribute, ConfigurableListableBeanFactory beans) {
		try {
			return StringUtils.hasText(attribute) && (!DeclaredJob.isSchedulingEnabled(beans)
					|| StringUtils.hasLength(new EmbeddedValueResolver(beans).resolveStringValue(attribute)));
		}
		catch (RuntimeException ex) {
			// Spring reports it, with the method's name
			return true;
		}
	}

	private static boolean isStartUpTask(Method method) {
		EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
		Class<?>[] declared = (listener != null && listener.classes().length > 0) ? listener.classes()
				: method.getParameterTypes();
		return Stream.of(declared).map(Class::getName).anyMatch(START_UP_TYPES::contains)
				|| ClassUtils.getAllInterfacesForClassAsSet(method.getDeclaringClass())
					.stream()
					.anyMatch((type) -> type.getName().equals(START_UP_METHODS.get(method.getName())));
	}

}
