package io.macula.gossip.cache.direct;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.cache.Cache;
import org.springframework.util.ClassUtils;

/**
 * Scans the bytecode of a class for the types that it needs and the evictions that it
 * makes. That shows whether a wrapper would break the class, or a missing wrapper would
 * lose its evictions. Superclasses and anonymous classes are included. Code that cannot
 * be read, as in a native image, shows nothing.
 */
final class ClassCode {

	private static final Set<String> EVICTIONS = Set.of("evict", "evictIfPresent", "clear", "invalidate");

	/** Each instance may call such a method for itself, and then loses no eviction. */
	private static final Pattern CALLBACK = Pattern.compile(".*(Listener|/Schedule[ds]|/PostConstruct|/PreDestroy);");

	private static final Set<String> CALLBACK_NAMES = Set.of("<init>", "afterPropertiesSet", "destroy", "run",
			"onApplicationEvent", "onMessage");

	private final @Nullable ClassLoader loader;

	private final Set<String> visited = new HashSet<>();

	/** The descriptors of what the code receives, stores or casts to. */
	private final Set<String> expected = new HashSet<>();

	private final Set<String> created = new HashSet<>();

	private final Set<String> strings = new HashSet<>();

	private boolean listsCaches;

	private boolean hasCallbacks;

	private boolean evictsOnRequest;

	private boolean evictsPrivately;

	ClassCode(Class<?> type) {
		this.loader = type.getClassLoader();
		read(Type.getInternalName(ClassUtils.getUserClass(type)));
	}

	/**
	 * Return whether the code receives an object as a type, or casts it to that.
	 */
	boolean expects(Class<?> type) {
		String name = "L" + Type.getInternalName(type);
		return this.expected.stream().anyMatch((each) -> each.contains(name + ";") || each.contains(name + "<"));
	}

	/**
	 * Return the classes whose constructors the code calls.
	 */
	Stream<Class<?>> created() {
		return this.created.stream().flatMap(this::load);
	}

	/**
	 * Return whether the code evicts from a {@link Cache}, other than in a callback.
	 */
	boolean evicts() {
		return this.evictsOnRequest || (this.evictsPrivately && !this.hasCallbacks);
	}

	/**
	 * Return whether the code has a cache's name as a constant, or asks for all names.
	 */
	boolean names(Predicate<String> cache) {
		return this.listsCaches || this.strings.stream().anyMatch(cache);
	}

	private void read(String name) {
		if (this.loader == null || isFramework(name) || !this.visited.add(name)) {
			return;
		}
		try (InputStream bytes = this.loader.getResourceAsStream(name + ClassUtils.CLASS_FILE_SUFFIX)) {
			if (bytes != null) {
				new ClassReader(bytes).accept(new Members(name), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
			}
		}
		catch (IOException | IllegalArgumentException ex) {
			LogFactory.getLog(ClassCode.class).debug("Failed to read the class " + name, ex);
		}
	}

	private static boolean isFramework(String name) {
		return name.startsWith("java/") || name.startsWith("org/springframework/");
	}

	private Stream<Class<?>> load(String name) {
		try {
			return Stream.of(ClassUtils.forName(Type.getObjectType(name).getClassName(), this.loader));
		}
		catch (ClassNotFoundException | LinkageError ex) {
			// It belongs to an optional dependency that is absent
			return Stream.empty();
		}
	}

	private final class Members extends ClassVisitor {

		private final String type;

		Members(String type) {
			super(SpringAsmInfo.ASM_VERSION);
			this.type = type;
		}

		@Override
		public void visit(int version, int access, String name, @Nullable String signature, @Nullable String parent,
				String[] interfaces) {
			if (parent != null) {
				read(parent);
			}
		}

		@Override
		public void visitInnerClass(String name, @Nullable String outer, @Nullable String simpleName, int access) {
			if (outer == null && name.startsWith(this.type + "$")) {
				read(name);
			}
		}

		@Override
		public @Nullable FieldVisitor visitField(int access, String name, String descriptor, @Nullable String signature,
				@Nullable Object value) {
			ClassCode.this.expected.add((signature != null) ? signature : descriptor);
			return null;
		}

		@Override
		public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
				String @Nullable [] exceptions) {
			String declared = (signature != null) ? signature : descriptor;
			ClassCode.this.expected.add(declared.substring(0, declared.indexOf(')')));
			return new Instructions(Modifier.isPrivate(access), CALLBACK_NAMES.contains(name));
		}

	}

	private final class Instructions extends MethodVisitor {

		private final boolean isPrivate;

		private boolean callback;

		Instructions(boolean isPrivate, boolean callback) {
			super(SpringAsmInfo.ASM_VERSION);
			this.isPrivate = isPrivate;
			this.callback = callback;
		}

		@Override
		public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
			this.callback |= CALLBACK.matcher(descriptor).matches();
			return null;
		}

		@Override
		public void visitTypeInsn(int opcode, String type) {
			if (opcode == Opcodes.CHECKCAST || opcode == Opcodes.INSTANCEOF) {
				ClassCode.this.expected.add(Type.getObjectType(type).getDescriptor());
			}
			else if (opcode == Opcodes.NEW && !isFramework(type)) {
				ClassCode.this.created.add(type);
			}
		}

		@Override
		public void visitLdcInsn(Object value) {
			if (value instanceof String text) {
				ClassCode.this.strings.add(text);
			}
			else if (value instanceof Type literal) {
				ClassCode.this.expected.add(literal.getDescriptor());
			}
		}

		@Override
		public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean onInterface) {
			Type result = Type.getReturnType(descriptor);
			// A call to a @Bean method returns the wrapper, unlike a fluent setter
			if (opcode != Opcodes.INVOKESTATIC && !result.equals(Type.getObjectType(owner))) {
				ClassCode.this.expected.add(result.getDescriptor());
			}
			ClassCode.this.listsCaches |= name.equals("getCacheNames");
			if (!this.callback && EVICTIONS.contains(name) && load(owner).anyMatch(Cache.class::isAssignableFrom)) {
				ClassCode.this.evictsPrivately |= this.isPrivate;
				ClassCode.this.evictsOnRequest |= !this.isPrivate;
			}
			// Every class has a constructor, which calls at least its superclass's
			ClassCode.this.hasCallbacks |= this.callback && !name.equals("<init>");
		}

	}

}
