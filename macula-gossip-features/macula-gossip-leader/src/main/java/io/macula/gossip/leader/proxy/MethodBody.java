package io.macula.gossip.leader.proxy;

import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/**
 * Collects the calls in one method of a bean's class, or of a class inside it, for
 * {@link SelfCalls}. It does not follow the operand stack. A call counts as one on
 * {@code this} if no other instance of the bean, such as an injected proxy, has appeared
 * in the method before it. Not thread-safe.
 */
final class MethodBody extends MethodVisitor {

	private final String owner;

	private final String name;

	private final String descriptor;

	private final int access;

	private final Set<String> beanTypes;

	/** The methods that it calls or refers to, and the classes that it instantiates. */
	private final Set<String> targets = new HashSet<>();

	private final Set<String> callsOnThis = new HashSet<>();

	private boolean hasOtherInstance;

	MethodBody(String owner, String name, String descriptor, int access, Set<String> beanTypes) {
		super(Opcodes.ASM9);
		this.owner = owner;
		this.name = name;
		this.descriptor = descriptor;
		this.access = access;
		this.beanTypes = beanTypes;
		this.hasOtherInstance = Modifier.isStatic(access);
		Stream.of(Type.getArgumentTypes(descriptor)).forEach(this::appeared);
	}

	/**
	 * Return the names and descriptors of the bean's methods that this one calls on
	 * {@code this}.
	 */
	Set<String> callsOnThis() {
		return this.callsOnThis;
	}

	boolean isOneOf(Set<String> beanMethods) {
		return !isInInnerClass() && beanMethods.contains(this.name + this.descriptor);
	}

	/**
	 * Return whether only the bean's own code leads here, as to a private method or a
	 * lambda.
	 */
	boolean isHidden() {
		return Modifier.isPrivate(this.access) || isInInnerClass();
	}

	boolean leadsTo(MethodBody other) {
		return this.targets
			.contains(other.isInInnerClass() ? other.owner : other.owner + "." + other.name + other.descriptor);
	}

	/**
	 * Return the method's name, or for a lambda that of the method around it.
	 */
	String sourceName() {
		return this.name.replaceFirst("^lambda\\$(.+)\\$\\d+$", "$1") + "()";
	}

	private boolean isInInnerClass() {
		return !this.beanTypes.contains(this.owner);
	}

	@Override
	public void visitMethodInsn(int opcode, String type, String method, String descriptor, boolean isInterface) {
		called(type, method + descriptor, opcode != Opcodes.INVOKESTATIC);
		appeared(Type.getReturnType(descriptor));
	}

	@Override
	public void visitInvokeDynamicInsn(String method, String descriptor, Handle bootstrap, Object... arguments) {
		// A reference such as Reports::send captures no instance
		boolean bound = Type.getArgumentTypes(descriptor).length > 0;
		for (Object argument : arguments) {
			if (argument instanceof Handle target) {
				called(target.getOwner(), target.getName() + target.getDesc(), bound);
			}
		}
	}

	@Override
	public void visitFieldInsn(int opcode, String type, String field, String descriptor) {
		if (!field.startsWith("this$")) {
			appeared(Type.getType(descriptor));
		}
	}

	@Override
	public void visitTypeInsn(int opcode, String type) {
		if (opcode == Opcodes.NEW) {
			this.targets.add(type);
		}
		appeared(Type.getObjectType(type));
	}

	private void called(String type, String method, boolean onAnInstance) {
		this.targets.add(type + "." + method);
		if (onAnInstance && !this.hasOtherInstance && this.beanTypes.contains(type)) {
			this.callsOnThis.add(method);
		}
	}

	private void appeared(Type type) {
		Type element = (type.getSort() == Type.ARRAY) ? type.getElementType() : type;
		this.hasOtherInstance |= this.beanTypes.contains(element.getInternalName());
	}

}
