package io.macula.gossip.reactive;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.feature.OptionalClass;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.core.CoroutinesUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;

/**
 * A method whose work runs on subscription: it returns a type such as {@code Mono}, or is
 * a {@code suspend} function. To an AOP interceptor the latter returns a {@code Mono}.
 * Immutable.
 */
public record ReactiveMethod(Method method, boolean suspending) {

	/**
	 * What to do if a {@code suspend} function is not supported.
	 */
	public static final String SUSPEND_ADVICE = "Add org.jetbrains.kotlinx:kotlinx-coroutines-reactor and org.jetbrains.kotlin:kotlin-reflect.";

	private static final boolean REACTOR = OptionalClass.REACTOR.isPresent();

	private static final boolean COROUTINES = OptionalClass.COROUTINES.isPresent()
			&& KotlinDetector.isKotlinReflectPresent();

	/**
	 * Describe a method.
	 * @return empty if it is not reactive, or a library that it needs is absent
	 */
	public static Optional<ReactiveMethod> of(Method method) {
		boolean suspending = KotlinDetector.isSuspendingFunction(method);
		boolean reactive = suspending ? COROUTINES : REACTOR && adapterOf(method.getReturnType()) != null;
		return reactive ? Optional.of(new ReactiveMethod(method, suspending)) : Optional.empty();
	}

	/**
	 * Return the number of parameters that a method declares in its source.
	 */
	public static int parameterCount(Method method) {
		return method.getParameterCount() - (KotlinDetector.isSuspendingFunction(method) ? 1 : 0);
	}

	private static @Nullable ReactiveAdapter adapterOf(Class<?> type) {
		ReactiveAdapter adapter = CompletionStage.class.isAssignableFrom(type) ? null
				: ReactiveAdapterRegistry.getSharedInstance().getAdapter(type);
		return (adapter != null && adapter.getDescriptor().isDeferred()) ? adapter : null;
	}

	private Class<?> declaredResult() {
		return new MethodParameter(this.method, -1).getParameterType();
	}

	public boolean isMultiValue() {
		ReactiveAdapter adapter = adapterOf(declaredResult());
		return adapter != null && adapter.isMultiValue();
	}

	/**
	 * Return whether the method can complete without a value.
	 */
	public boolean mayBeEmpty() {
		ReactiveAdapter adapter = adapterOf(declaredResult());
		return this.suspending ? declaredResult() == void.class : adapter != null && adapter.supportsEmpty();
	}

	/**
	 * Call the method and subscribe to its result.
	 * @return completes with the last value, or with {@code null} if there is none
	 */
	public CompletableFuture<?> start(Object bean, @Nullable Object[] arguments)
			throws IllegalAccessException, InvocationTargetException {
		return Publishers.start(this.suspending ? Publishers.invokeSuspending(this.method, bean, arguments)
				: this.method.invoke(bean, arguments));
	}

	/**
	 * Subscribe to an interceptor's result.
	 */
	public static CompletableFuture<?> subscribe(@Nullable Object result) {
		return Publishers.start(result);
	}

	/**
	 * Return an interceptor's result that makes the call for each subscription.
	 * @param begin returns the call to make; without one, the result is empty
	 * @param outcome takes whether a call has completed rather than failed
	 */
	public Object guard(Supplier<@Nullable Subscription> begin, Consumer<Boolean> outcome) {
		return Publishers.guard(this.suspending ? Mono.class : this.method.getReturnType(), begin, outcome);
	}

	/**
	 * The call for one subscription.
	 *
	 * @param end runs at its end, and takes whether it was cancelled
	 * @param call proceeds with the invocation
	 */
	public record Subscription(Consumer<Boolean> end, Call call) {
	}

	/**
	 * A call of the method.
	 */
	public interface Call {

		@Nullable Object make() throws Throwable;

	}

	/**
	 * Keeps Reactor's types out of the outer class, which loads without them.
	 */
	static final class Publishers {

		// NullAway does not see that Spring allows null elements
		@SuppressWarnings("NullAway")
		static Object invokeSuspending(Method method, Object bean, @Nullable Object[] arguments) {
			return CoroutinesUtils.invokeSuspendingFunction(method, bean, arguments);
		}

		static CompletableFuture<?> start(@Nullable Object result) {
			return toFlux(result).takeLast(1).next().toFuture();
		}

		static Object guard(Class<?> type, Supplier<@Nullable Subscription> begin, Consumer<Boolean> outcome) {
			return convert(Flux.defer(() -> {
				Subscription subscription = begin.get();
				return (subscription != null) ? run(subscription).doOnComplete(() -> outcome.accept(true))
					.doOnError((failure) -> outcome.accept(false)) : Flux.empty();
			}), type);
		}

		private static Flux<Object> run(Subscription subscription) {
			AtomicBoolean cancelled = new AtomicBoolean();
			return Flux
				.using(subscription::end, (end) -> make(subscription.call()), (end) -> end.accept(cancelled.get()))
				.doOnCancel(() -> cancelled.set(true));
		}

		private static Flux<Object> make(Call call) {
			try {
				return toFlux(call.make());
			}
			catch (Throwable ex) {
				return Flux.error(ex);
			}
		}

		static Flux<Object> toFlux(@Nullable Object result) {
			ReactiveAdapter adapter = (result != null) ? adapterOf(result.getClass()) : null;
			return (adapter != null) ? Flux.from(adapter.toPublisher(result)) : Flux.empty();
		}

		/**
		 * Convert to a reactive type. A single value is passed on only on completion, so
		 * that nothing before it is cancelled.
		 */
		static Object convert(Flux<Object> values, Class<?> type) {
			ReactiveAdapter adapter = adapterOf(type);
			if (adapter == null) {
				return values;
			}
			Publisher<Object> publisher = adapter.isMultiValue() ? values : values.singleOrEmpty();
			return adapter.fromPublisher(publisher);
		}

		private Publishers() {
		}

	}

}
