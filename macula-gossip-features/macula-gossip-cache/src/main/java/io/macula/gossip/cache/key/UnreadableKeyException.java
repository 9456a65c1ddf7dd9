package io.macula.gossip.cache.key;

import org.springframework.core.KotlinDetector;
import org.springframework.core.NativeDetector;

/**
 * Thrown when reflection cannot reach the components of a cache key.
 */
@SuppressWarnings("serial")
public final class UnreadableKeyException extends IllegalArgumentException {

	private final Class<?> type;

	public UnreadableKeyException(Class<?> type) {
		super("the components of a key of %s cannot be read".formatted(type));
		this.type = type;
	}

	/**
	 * Return whether a record or Kotlin class that is not recognized as a key may only be
	 * hidden from reflection.
	 */
	public static boolean mayExplain(Class<?> type) {
		return (Record.class.isAssignableFrom(type) || KotlinDetector.isKotlinType(type))
				&& (NativeDetector.inNativeImage()
						|| !type.getModule().isOpen(type.getPackageName(), KeyPattern.class.getModule()));
	}

	/**
	 * The text is the same for a sender and a receiver, so an instance logs it once.
	 */
	public String warningFor(String cache) {
		String fix = NativeDetector.inNativeImage() ? KeyPattern.ADVICE
				: "Add \"opens %s to io.macula.gossip.cache;\" to the module %s, or add that name to the package's existing opens."
					.formatted(this.type.getPackageName(), this.type.getModule().getName());
		return "An eviction drops more than its entry from the cache '%s', because %s. %s".formatted(cache,
				getMessage(), fix);
	}

}
