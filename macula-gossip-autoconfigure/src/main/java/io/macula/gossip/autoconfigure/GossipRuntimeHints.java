package io.macula.gossip.autoconfigure;

import java.util.List;

import io.macula.gossip.autoconfigure.check.FeatureModule;
import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.feature.NamedClass;
import io.macula.gossip.feature.OptionalClass;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;

/**
 * Registers the hints that do not depend on a feature. They also apply if the starter is
 * disabled, because {@code @LeaderOnly} is processed even then.
 */
class GossipRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
		NamedClass.registerHints(OptionalClass.values(), hints, loader);
		NamedClass.registerHints(FeatureModule.values(), hints, loader);
		registerVirtualThreads(hints.reflection());
	}

	/**
	 * For {@link IsolatedThreads#virtual}. By name, because AOT processing may run on
	 * Java 17.
	 */
	private void registerVirtualThreads(ReflectionHints hints) {
		hints.registerType(Thread.class, (type) -> type.withMethod("ofVirtual", List.of(), ExecutableMode.INVOKE));
		hints.registerType(TypeReference.of("java.lang.Thread$Builder"),
				(type) -> type.withMethod("factory", List.of(), ExecutableMode.INVOKE));
		hints.registerType(TypeReference.of("java.lang.Thread$Builder$OfVirtual"),
				(type) -> type.withMethod("name", TypeReference.listOf(String.class, long.class), ExecutableMode.INVOKE)
					.withMethod("inheritInheritableThreadLocals", TypeReference.listOf(boolean.class),
							ExecutableMode.INVOKE));
	}

}
