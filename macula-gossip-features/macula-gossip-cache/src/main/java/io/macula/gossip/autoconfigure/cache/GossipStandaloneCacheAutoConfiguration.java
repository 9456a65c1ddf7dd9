package io.macula.gossip.autoconfigure.cache;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.condition.ConditionalOnStandaloneWithout;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.eviction.StandaloneCaches;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterCaches} in a
 * standalone instance without {@code macula.gossip.cache.names}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnStandaloneWithout(of = CacheSwitches.class, setting = CacheSwitches.CACHES)
@ConditionalOnBean(GossipClusterService.class)
public final class GossipStandaloneCacheAutoConfiguration {

	/**
	 * A child context has cache managers of its own, so it does not use its parent's
	 * bean.
	 */
	@Bean
	@Fallback
	@ConditionalOnMissingBean(value = ClusterCaches.class, ignored = StandaloneCaches.class)
	StandaloneCaches gossipStandaloneCaches(ConfigurableListableBeanFactory beans) {
		return new StandaloneCaches(() -> GossipCacheAutoConfiguration.cacheManagers(beans));
	}

}
