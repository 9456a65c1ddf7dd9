package io.macula.gossip.json;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * A function that calls Jackson, whose version 2 throws checked exceptions.
 */
public interface JacksonFunction<S extends @Nullable Object, T extends @Nullable Object> {

	T apply(S source) throws IOException;

}
