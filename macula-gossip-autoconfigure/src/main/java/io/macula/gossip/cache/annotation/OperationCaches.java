package io.macula.gossip.cache.annotation;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import io.macula.gossip.cache.direct.WrappingAdvice;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.ReactiveEvictions;
import io.macula.gossip.cache.store.CacheDecorators;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;

/**
 * Replaces the caches that Spring has resolved for one cache annotation, such as a
 * method's {@code @CacheEvict}, with views that send their evictions to the other
 * instances. It remembers the last result, because nearly every call resolves the same
 * caches. Thread-safe.
 */
final class OperationCaches {

	private final BroadcastCaches caches;

	private final Set<String> declared;

	private final boolean observed;

	private volatile @Nullable Bypass bypass;

	/** Weak, because a manager may drop the caches. */
	private volatile WeakReference<@Nullable Resolution> last = new WeakReference<>(null);

	OperationCaches(CacheOperation operation, BroadcastCaches caches) {
		this.caches = caches;
		this.declared = operation.getCacheNames();
		this.observed = !(operation instanceof CacheableOperation read) || read.isSync();
	}

	/**
	 * Return an equivalent resolver that does not have caches wrapped, only for them to
	 * be unwrapped here.
	 */
	CacheResolver withoutWrappers(CacheResolver resolver) {
		if (resolver.getClass() != SimpleCacheResolver.class) {
			return resolver;
		}
		CacheManager manager = ((SimpleCacheResolver) resolver).getCacheManager();
		Bypass bypass = this.bypass;
		if (bypass == null || bypass.manager() != manager) {
			bypass = new Bypass(manager, new SimpleCacheResolver(WrappingAdvice.bypass(manager)));
			this.bypass = bypass;
		}
		return bypass.resolver();
	}

	List<Cache> viewsOf(Collection<? extends Cache> resolved, @Nullable ReactiveEvictions reactive) {
		Resolution last = this.last.get();
		if (reactive == null && last != null && last.isOf(resolved)) {
			return last.views();
		}
		List<Cache> views = new ArrayList<>(resolved);
		views.replaceAll(CacheDecorators::unwrap);
		this.caches.checkNames(this.declared, views);
		views.replaceAll((cache) -> this.caches.resolve(cache, this.observed, reactive));
		if (reactive == null) {
			this.last = new WeakReference<>(new Resolution(resolved.toArray(), views));
		}
		return views;
	}

	private record Bypass(CacheManager manager, CacheResolver resolver) {
	}

	private record Resolution(Object[] resolved, List<Cache> views) {

		boolean isOf(Collection<? extends Cache> caches) {
			int index = 0;
			for (Cache cache : caches) {
				if (index == this.resolved.length || cache != this.resolved[index++]) {
					return false;
				}
			}
			return index == this.resolved.length;
		}

	}

}
