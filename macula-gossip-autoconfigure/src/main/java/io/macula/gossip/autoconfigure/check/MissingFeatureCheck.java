package io.macula.gossip.autoconfigure.check;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.autoconfigure.scan.ApplicationMethods;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Fails at start-up if the application turns on a feature whose module it lacks, or uses
 * its annotation. With the starter, it only looks up one class for each module.
 */
public final class MissingFeatureCheck implements SmartInitializingSingleton {

	private final ApplicationContext context;

	public MissingFeatureCheck(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public void afterSingletonsInstantiated() {
		List<FeatureModule> missing = Stream.of(FeatureModule.values())
			.filter((module) -> !module.isPresent(this.context.getClassLoader()))
			.toList();
		if (missing.isEmpty()) {
			return;
		}
		missing.forEach(this::checkSettings);
		Set<Class<?>> types = new LinkedHashSet<>();
		ApplicationMethods.forEach(this.context, (type, method) -> {
			types.add(method.getDeclaringClass());
			if (AnnotatedElementUtils.hasAnnotation(method, EventListener.class)) {
				types.addAll(List.of(method.getParameterTypes()));
			}
		});
		types.forEach((type) -> checkAnnotations(type, missing));
	}

	private void checkSettings(FeatureModule module) {
		Binder binder = TestEnvironment.binder(this.context.getEnvironment());
		for (String setting : module.settings()) {
			String name = "macula.gossip." + setting;
			boolean on = setting.endsWith(".enabled") ? binder.bind(name, Boolean.class).orElseGet(() -> false)
					: binder.bind(name, Bindable.listOf(String.class))
						.orElseGet(List::of)
						.stream()
						.anyMatch((value) -> StringUtils.hasText(value) && !value.equalsIgnoreCase("false"));
			if (on) {
				throw new GossipConfigurationException(setting, "It needs a module that is missing.", remedy(module));
			}
		}
	}

	/**
	 * Reflection hides an annotation whose class is missing, so this reads the class
	 * file.
	 */
	private static void checkAnnotations(Class<?> type, List<FeatureModule> missing) {
		String content = classFile(type);
		for (FeatureModule module : missing) {
			String annotation = module.annotation();
			if (annotation != null && content.contains("Lio/macula/gossip/" + annotation + ";")) {
				throw new IllegalStateException("%s uses @%s, which has no effect without its module. %s"
					.formatted(type.getName(), StringUtils.getFilename(annotation), remedy(module)));
			}
		}
	}

	private static String classFile(Class<?> type) {
		try {
			return new ClassPathResource(ClassUtils.getClassFileName(type), type)
				.getContentAsString(StandardCharsets.ISO_8859_1);
		}
		catch (IOException ex) {
			// A generated class or a native image has none
			return "";
		}
	}

	private static String remedy(FeatureModule module) {
		return "Add the dependency io.macula:%s, or macula-gossip-spring-boot-starter.".formatted(module.artifact());
	}

}
