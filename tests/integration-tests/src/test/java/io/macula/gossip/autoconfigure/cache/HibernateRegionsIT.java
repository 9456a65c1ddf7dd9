package io.macula.gossip.autoconfigure.cache;

import java.util.Map;
import java.util.Set;

import javax.cache.CacheManager;

import com.hazelcast.cache.HazelcastCacheManager;
import org.hibernate.cache.jcache.internal.JCacheRegionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;

import org.springframework.beans.factory.support.StaticListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link HibernateRegions}, which gets Hibernate's JCache manager through
 * reflection.
 */
class HibernateRegionsIT {

	@Test
	void regionShouldBeLocalUnlessItsJCacheProviderIsShared() {
		assertThat(localRegions(mock(CacheManager.class))).containsExactly("articles");
		assertThat(localRegions(mock(HazelcastCacheManager.class))).isEmpty();
	}

	private static Set<String> localRegions(CacheManager manager) {
		SessionFactoryImplementor factory = mock(SessionFactoryImplementor.class, Answers.RETURNS_DEEP_STUBS);
		willReturn(factory).given(factory).unwrap(SessionFactoryImplementor.class);
		given(factory.getCache().getCacheRegionNames()).willReturn(Set.of("articles"));
		given(factory.getCache().getRegionFactory()).willReturn(new JCacheRegionFactory() {

			@Override
			public CacheManager getCacheManager() {
				return manager;
			}

		});
		return HibernateRegions.local(new StaticListableBeanFactory(Map.of("entityManagerFactory", factory)));
	}

}
