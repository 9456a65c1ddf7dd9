package io.macula.gossip.cache.annotation;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import io.macula.gossip.cache.coverage.CacheManagerBeans;
import io.macula.gossip.cache.direct.WrappingAdvice;
import io.macula.gossip.cache.eviction.BroadcastCaches;
import io.macula.gossip.cache.eviction.CoveredCache;
import io.macula.gossip.cache.eviction.ReactiveEvictions;
import io.macula.gossip.cache.marks.ValueOrigin;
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
 * method's {@code @CacheEvict}, with views for one call, which guard its reads and send
 * its changes. It remembers the last result, because nearly every call resolves the same
 * caches. Thread-safe.
 */
final class OperationCaches {

	private final BroadcastCaches caches;

	private final Set<String> declared;

	/** The only declared name. */
	private final @Nullable String name;

	private final boolean reads;

	private volatile @Nullable Bypass bypass;

	/** Weak, because a manager may drop the caches. */
	private volatile WeakReference<@Nullable Resolution> last = new WeakReference<>(null);

	OperationCaches(CacheOperation operation, BroadcastCaches caches) {
		this.caches = caches;
		this.declared = operation.getCacheNames();
		this.name = (this.declared.size() == 1) ? this.declared.iterator().next() : null;
		this.reads = operation instanceof CacheableOperation;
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
			CacheManager target = WrappingAdvice.bypass(manager);
			bypass = new Bypass(manager, new SimpleCacheResolver(target),
					CacheManagerBeans.holdsItsCaches(target) ? target : null);
			this.bypass = bypass;
		}
		return bypass.resolver();
	}

	/**
	 * Return the view of the annotation's only cache, if one of Spring's managers still
	 * has the same one. That is the usual case, and needs no resolver.
	 */
	@Nullable Cache viewIfUnchanged(CacheResolver resolver, @Nullable ReactiveEvictions reactive) {
		Bypass bypass = this.bypass;
		Resolution last = this.last.get();
		return (bypass != null && bypass.holder() != null && this.name != null && last != null
				&& resolver.getClass() == SimpleCacheResolver.class
				&& ((SimpleCacheResolver) resolver).getCacheManager() == bypass.manager()
				&& bypass.holder().getCache(this.name) == last.resolved()[0]) ? viewOf(last, 0, reactive) : null;
	}

	List<Cache> viewsOf(Collection<? extends Cache> resolved, @Nullable ReactiveEvictions reactive) {
		Resolution last = this.last.get();
		if (last == null || !last.isOf(resolved)) {
			last = resolve(resolved);
			this.last = new WeakReference<>(last);
		}

		List<Cache> views = new ArrayList<>(last.resolved().length);
		for (int i = 0; i < last.resolved().length; i++) {
			views.add(viewOf(last, i, reactive));
		}
		return views;
	}

	private Resolution resolve(Collection<? extends Cache> resolved) {
		List<Cache> unwrapped = resolved.stream().map(CacheDecorators::unwrap).toList();
		this.caches.local().checkNames(this.declared, unwrapped);
		@Nullable CoveredCache[] covered = new CoveredCache[unwrapped.size()];
		for (int i = 0; i < covered.length; i++) {
			CoveredCache cache = this.caches.resolve(unwrapped.get(i));
			if (cache != null && this.reads) {
				cache.store().readByAnnotation().set(true);
			}
			covered[i] = cache;
		}
		return new Resolution(resolved.toArray(), unwrapped, covered);
	}

	private Cache viewOf(Resolution resolution, int index, @Nullable ReactiveEvictions reactive) {
		CoveredCache covered = resolution.covered()[index];
		if (covered == null) {
			return resolution.unwrapped().get(index);
		}
		if (this.reads) {
			return covered.newView(null);
		}
		long position = this.caches.log().position();
		// A reactive method's thread goes on to other work
		return new NotifyingCache(covered, this.caches.sender(),
				(reactive != null) ? ValueOrigin.ofReactiveCall(position) : ValueOrigin.ofThisThread(position),
				reactive);
	}

	private record Bypass(CacheManager manager, CacheResolver resolver, @Nullable CacheManager holder) {
	}

	private record Resolution(Object[] resolved, List<Cache> unwrapped, @Nullable CoveredCache[] covered) {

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
