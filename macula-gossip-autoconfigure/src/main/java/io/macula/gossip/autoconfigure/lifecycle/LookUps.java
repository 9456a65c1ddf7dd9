package io.macula.gossip.autoconfigure.lifecycle;

import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.macula.gossip.support.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;

/**
 * The open look-ups of one kind of bean. An attempt that meets a cycle leaves its look-up
 * open. Any other failure is thrown, unless the caller is tolerant; the first of those is
 * logged. Thread-safe.
 */
final class LookUps {

	private static final Log logger = LogFactory.getLog(LateBeans.class);

	private final Queue<LookUp<?>> open = new ConcurrentLinkedQueue<>();

	private final AtomicBoolean warned = new AtomicBoolean();

	private final String subject;

	LookUps(String subject) {
		this.subject = subject;
	}

	<T extends @Nullable Object> LookUp<T> add(Supplier<T> finder) {
		LookUp<T> lookUp = new LookUp<>(finder);
		this.open.add(lookUp);
		return lookUp;
	}

	/**
	 * Return whether an open look-up has met a cycle that has not ended yet.
	 * @param inCreation tests whether the bean of a name is still in creation
	 */
	boolean hasCycle(Predicate<String> inCreation) {
		return this.open.stream().map((lookUp) -> lookUp.cycle).filter(Objects::nonNull).anyMatch(inCreation);
	}

	/**
	 * Try the look-ups, including those that they add. Stop at the first that fails,
	 * because the next would build the same beans again.
	 */
	void tryAll(boolean tolerant) {
		this.open.forEach((lookUp) -> lookUp.cycle = null);
		LookUp<?> next = this.open.peek();
		while (next != null && next.cycle == null && next.tryToResolve(tolerant)) {
			next = this.open.peek();
		}
	}

	/**
	 * Resolve the look-ups, including those that they add, and tolerate no failure.
	 */
	void resolveAll() {
		for (LookUp<?> next = this.open.peek(); next != null; next = this.open.peek()) {
			next.get();
		}
	}

	/**
	 * Finds a bean, and remembers it.
	 *
	 * @param <T> the bean's type
	 */
	final class LookUp<T extends @Nullable Object> implements Supplier<T> {

		private volatile Supplier<T> source;

		private volatile boolean resolved;

		/** The bean whose creation the last attempt has run into. */
		private volatile @Nullable String cycle;

		private LookUp(Supplier<T> finder) {
			this.source = finder;
		}

		@Override
		public T get() {
			T bean = this.source.get();
			if (!this.resolved) {
				this.source = () -> bean;
				LookUps.this.open.remove(this);
				this.resolved = true;
			}
			return bean;
		}

		boolean isResolved() {
			return this.resolved;
		}

		boolean tryToResolve(boolean tolerant) {
			try {
				get();
			}
			catch (BeansException ex) {
				Throwable cause = ex.getMostSpecificCause();
				if (cause instanceof BeanCurrentlyInCreationException inCreation) {
					this.cycle = inCreation.getBeanName();
					logger.debug("Deferred the look-up of " + LookUps.this.subject + " because of a cycle", ex);
				}
				else if (!tolerant) {
					throw ex;
				}
				else if (!LookUps.this.warned.getAndSet(true)) {
					logger.warn(
							"Failed to create %s early; trying again later, which can build some beans twice. Fix the cause, or inject the starter's beans with @Lazy or an ObjectProvider. Cause: %s"
								.formatted(LookUps.this.subject, LogText.sanitize(cause.toString())),
							ex);
				}
			}
			return this.resolved;
		}

	}

}
