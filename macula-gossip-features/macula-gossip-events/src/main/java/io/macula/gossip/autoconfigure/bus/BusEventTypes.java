package io.macula.gossip.autoconfigure.bus;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.macula.gossip.autoconfigure.scan.PackageScan;
import io.macula.gossip.bus.GossipBusBridge;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.core.NativeDetector;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.type.filter.AssignableTypeFilter;

/**
 * Finds the application's own bus events. A native image has no class files to scan, so
 * AOT processing records their names and registers their hints.
 */
class BusEventTypes implements BeanFactoryInitializationAotProcessor {

	/**
	 * The bean to which {@code @RemoteApplicationEventScan} adds its packages.
	 */
	private static final String BUS_CONVERTER = "busJsonConverter";

	private static final String RECORDED = "META-INF/macula-gossip/bus-events.txt";

	static List<Class<?>> of(ConfigurableListableBeanFactory beans) throws IOException {
		ClassPathResource recorded = new ClassPathResource(RECORDED, beans.getBeanClassLoader());
		return NativeDetector.inNativeImage() ? PackageScan.load(
				recorded.getContentAsString(StandardCharsets.UTF_8).lines(), beans.getBeanClassLoader()) : scan(beans);
	}

	private static List<Class<?>> scan(ConfigurableListableBeanFactory beans) {
		List<String> packages = new ArrayList<>(
				AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of());
		if (beans.containsBeanDefinition(BUS_CONVERTER) && beans.getBeanDefinition(BUS_CONVERTER)
			.getPropertyValues()
			.get("packagesToScan") instanceof String[] scanned) {
			packages.addAll(List.of(scanned));
		}
		return PackageScan.find(packages, new AssignableTypeFilter(RemoteApplicationEvent.class),
				beans.getBeanClassLoader());
	}

	@Override
	public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
			ConfigurableListableBeanFactory beans) {
		if (!beans.containsBeanDefinition("gossipBusBridge")) {
			return null;
		}
		Set<Class<?>> types = GossipBusBridge.acceptedTypes(scan(beans));
		return (generation, code) -> {
			new BindingReflectionHintsRegistrar().registerReflectionHints(generation.getRuntimeHints().reflection(),
					types.toArray(Class<?>[]::new));
			generation.getRuntimeHints().resources().registerPattern(RECORDED);
			// Each context of a test suite is processed into the same directory
			generation.getGeneratedFiles()
				.handleFile(GeneratedFiles.Kind.RESOURCE, RECORDED,
						(file) -> file.override(new ByteArrayResource(types.stream()
							.map(Class::getName)
							.collect(Collectors.joining("\n"))
							.getBytes(StandardCharsets.UTF_8))));
		};
	}

}
