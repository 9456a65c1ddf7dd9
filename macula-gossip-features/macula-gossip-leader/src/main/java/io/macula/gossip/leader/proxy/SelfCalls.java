package io.macula.gossip.leader.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.macula.gossip.feature.Advisory;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;
import org.springframework.core.NativeDetector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the {@link LeaderOnly} methods that a class calls on {@code this}, which bypasses
 * the proxy. It reads the class files, so it is skipped in a native image. Not
 * thread-safe.
 */
final class SelfCalls {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final Class<?> type;

	/** The class and its supertypes, by their names in a class file. */
	private final Set<String> ownTypes = new HashSet<>();

	/** The names and descriptors of the annotated methods. */
	private final Set<String> jobs = new HashSet<>();

	private final Set<String> read = new HashSet<>();

	private final List<MethodBody> bodies = new ArrayList<>();

	private SelfCalls(Class<?> type) {
		this.type = type;
	}

	static void warnAbout(Class<?> type) {
		if (NativeDetector.inNativeImage()) {
			return;
		}
		Advisory.find("the class file of " + type.getName(), () -> List.copyOf(new SelfCalls(type).find().entrySet()))
			.forEach((call) -> logger.warn(
					"@LeaderOnly has no effect on the call of %s.%s from %s, which bypasses the bean's proxy, so it runs on every instance that makes the call. Move the method to another bean, or put @LeaderOnly on the method that Spring calls."
						.formatted(type.getName(), call.getKey(), call.getValue())));
	}

	/**
	 * Return the name of each such method with that of its caller.
	 */
	private Map<String, String> find() throws IOException {
		ReflectionUtils.doWithMethods(this.type,
				(method) -> this.jobs.add(method.getName() + Type.getMethodDescriptor(method)),
				(method) -> AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class));
		Stream
			.concat(Stream.<Class<?>>iterate(this.type, Objects::nonNull, Class::getSuperclass),
					ClassUtils.getAllInterfacesForClassAsSet(this.type).stream())
			.filter((own) -> !own.getName().startsWith("java.") && !own.getName().startsWith("org.springframework."))
			.map(Type::getInternalName)
			.forEach(this.ownTypes::add);
		for (String name : this.ownTypes) {
			read(name);
		}
		Map<String, String> found = new TreeMap<>();
		for (MethodBody body : this.bodies) {
			for (String call : body.callsOnThis()) {
				if (this.jobs.contains(call) && !isInsideAJob(body, new HashSet<>())) {
					found.putIfAbsent(call.substring(0, call.indexOf('(')), body.sourceName());
				}
			}
		}
		return found;
	}

	/**
	 * Return whether a method is a job, or only jobs can reach it.
	 */
	private boolean isInsideAJob(MethodBody body, Set<MethodBody> visited) {
		if (!visited.add(body) || body.isOneOf(this.jobs)) {
			return true;
		}
		List<MethodBody> callers = this.bodies.stream()
			.filter((other) -> other != body && other.leadsTo(body))
			.toList();
		return body.isHidden() && !callers.isEmpty()
				&& callers.stream().allMatch((caller) -> isInsideAJob(caller, visited));
	}

	private void read(String owner) throws IOException {
		List<String> inner = new ArrayList<>();
		try (InputStream file = this.type.getResourceAsStream("/" + owner + ".class")) {
			if (file == null || !this.read.add(owner)) {
				return;
			}
			new ClassReader(file).accept(new ClassVisitor(Opcodes.ASM9) {

				@Override
				public void visitInnerClass(String name, @Nullable String outer, @Nullable String simpleName,
						int access) {
					if (name.startsWith(owner + "$") && !Modifier.isStatic(access)) {
						inner.add(name);
					}
				}

				@Override
				public @Nullable MethodVisitor visitMethod(int access, String name, String descriptor,
						@Nullable String signature, String @Nullable [] exceptions) {
					if ((access & Opcodes.ACC_BRIDGE) != 0) {
						return null;
					}
					MethodBody body = new MethodBody(owner, name, descriptor, access, SelfCalls.this.ownTypes);
					SelfCalls.this.bodies.add(body);
					return body;
				}

			}, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
		}
		for (String name : inner) {
			read(name);
		}
	}

}
