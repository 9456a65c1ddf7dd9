package io.macula.gossip.json;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Keeps a mapper's reader for each class, because creating one costs about as much as
 * reading a small value. Thread-safe.
 *
 * @param <R> the type of the readers
 */
public final class ReaderCache<R> {

	private final Map<Type, R> readers = new ConcurrentHashMap<>();

	private final Function<Type, R> factory;

	public ReaderCache(Function<Type, R> factory) {
		this.factory = factory;
	}

	/**
	 * Other types are not kept, because a caller may create a new one each time.
	 */
	public R get(Type type) {
		R reader = this.readers.get(type);
		if (reader == null) {
			// Not computeIfAbsent, because the application's modules run here
			reader = this.factory.apply(type);
			if (type instanceof Class) {
				this.readers.put(type, reader);
			}
		}
		return reader;
	}

}
