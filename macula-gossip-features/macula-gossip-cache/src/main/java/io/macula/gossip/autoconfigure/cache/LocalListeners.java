package io.macula.gossip.autoconfigure.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.GossipEvent;
import io.macula.gossip.event.ClusterEvent;

import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Tells whether a class listens for an event that only the publishing instance receives.
 * A cache manager that evicts on such an event leaves the other instances stale.
 */
final class LocalListeners {

	/** Each instance has its own life cycle, configuration and view of the cluster. */
	private static final List<String> ON_EVERY_INSTANCE = List.of("org.springframework.context.event.",
			"org.springframework.boot.", "org.springframework.cloud.");

	private LocalListeners() {
	}

	static boolean areIn(Class<?> type) {
		List<Class<?>> events = new ArrayList<>();
		// Only its code knows the events of a SmartApplicationListener
		if (ApplicationListener.class.isAssignableFrom(type)
				&& !SmartApplicationListener.class.isAssignableFrom(type)) {
			events.add(ResolvableType.forClass(type).as(ApplicationListener.class).getGeneric().toClass());
		}
		ReflectionUtils.doWithMethods(type, (method) -> {
			EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
			if (listener != null) {
				events
					.addAll(List.of((listener.classes().length > 0) ? listener.classes() : method.getParameterTypes()));
			}
		}, ReflectionUtils.USER_DECLARED_METHODS);
		return !events.stream().allMatch(LocalListeners::reachesEveryInstance);
	}

	private static boolean reachesEveryInstance(Class<?> event) {
		return event.isAnnotationPresent(ClusterEvent.class) || GossipEvent.class.isAssignableFrom(event)
				|| event.getPackage() == ClusterEvent.class.getPackage()
				|| ON_EVERY_INSTANCE.stream().anyMatch(event.getName()::startsWith) || (event.isSealed()
						&& Stream.of(event.getPermittedSubclasses()).allMatch(LocalListeners::reachesEveryInstance));
	}

}
