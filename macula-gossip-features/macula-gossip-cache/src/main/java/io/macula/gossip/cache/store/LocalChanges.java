package io.macula.gossip.cache.store;

import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Flags the cache change that the starter is making on this thread. An application's
 * decorator can pass it on to a {@link CacheWrapper}, which must not send it again.
 */
public final class LocalChanges {

	private static final ThreadLocal<@Nullable Change> current = new ThreadLocal<>();

	private LocalChanges() {
	}

	/**
	 * Apply or repeat an eviction that has been sent. Nothing that it causes is sent.
	 */
	public static void runWithoutSending(Runnable eviction) {
		runSentByCaller(null, null, () -> {
			eviction.run();
			return true;
		});
	}

	/**
	 * Make a change that the caller sends.
	 * @param cache the name of the cache, or {@code null} for all
	 * @param key the key, or {@code null} for all
	 */
	public static <T> T runSentByCaller(@Nullable String cache, @Nullable Object key, Supplier<T> change) {
		Change outer = current.get();
		current.set(new Change(cache, key, outer));
		try {
			return change.get();
		}
		finally {
			current.set(outer);
		}
	}

	/**
	 * Return whether this thread is in {@link #runWithoutSending}.
	 */
	public static boolean isRemovalInProgress() {
		Change change = current.get();
		while (change != null && change.cache() != null) {
			change = change.outer();
		}
		return change != null;
	}

	/**
	 * Return whether an eviction is part of a change that this thread has flagged.
	 */
	public static boolean isSendingSuppressed(String cache, @Nullable Object key) {
		for (Change change = current.get(); change != null; change = change.outer()) {
			if ((change.cache() == null || cache.equals(change.cache()))
					&& (change.key() == null || Objects.equals(change.key(), key))) {
				return true;
			}
		}
		return false;
	}

	private record Change(@Nullable String cache, @Nullable Object key, @Nullable Change outer) {
	}

}
