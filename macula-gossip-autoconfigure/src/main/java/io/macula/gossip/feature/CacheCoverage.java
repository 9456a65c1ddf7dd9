package io.macula.gossip.feature;

import org.jspecify.annotations.Nullable;

/**
 * Whether evictions from other instances reach a cache.
 *
 * @param name the name of the cache
 * @param manager the bean name of its manager; {@code null} if a resolver or Hibernate
 * provided it
 * @param skipped why they do not reach it; {@code null} if they do
 */
public record CacheCoverage(String name, @Nullable String manager, @Nullable String skipped) {
}
