package io.macula.gossip.autoconfigure.cache;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.cache.direct.DirectUsers;
import io.macula.gossip.feature.Advisory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * Finds the application's beans that are injected with a cache manager or a cache.
 */
record InjectedUsers(ConfigurableListableBeanFactory beans) implements DirectUsers {

	@Override
	public boolean mayExist(String bean) {
		return !this.beans.containsBean(bean) || !usersOf(bean).isEmpty()
				|| !Advisory
					.find("JCache's annotations",
							() -> JCacheAnnotations.areUsedToChange(this.beans) ? List.of(bean) : List.of())
					.isEmpty();
	}

	@Override
	public Map<String, Class<?>> dependingOn(String bean) {
		Map<String, Class<?>> users = new TreeMap<>();
		// A decorator's evictions are sent by the wrapped bean inside it
		if (this.beans.containsBean(bean) && !this.beans.getBean("gossipCacheBroadcast", Broadcast.class).isStandalone()
				&& BeanWiring.find(this.beans, (each) -> each.displayName().equals(bean) && getsAnother(each, bean))
					.findAny()
					.isEmpty()) {
			usersOf(bean).stream()
				.filter((user) -> !getsAnother(user, bean))
				.forEach((user) -> users.put(user.displayName(), user.type()));
		}
		return users;
	}

	private List<BeanWiring> usersOf(String bean) {
		return BeanWiring
			.find(this.beans,
					(user) -> !DirectUseCheck.isInfrastructure(user.type())
							&& !Cache.class.isAssignableFrom(user.type())
							&& (user.gets(bean, CacheManager.class) || user.gets(bean, Cache.class)))
			.toList();
	}

	private static boolean getsAnother(BeanWiring user, String bean) {
		return Stream.of(CacheManager.class, Cache.class)
			.flatMap((kind) -> user.injected(kind).stream())
			.anyMatch((other) -> !other.equals(bean));
	}

}
