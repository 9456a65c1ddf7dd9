package io.macula.gossip.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.actuate.GossipTargetsEndpoint;
import io.macula.gossip.autoconfigure.condition.ConditionalOnWebEndpoint;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.feature.CacheReport;
import io.macula.gossip.feature.ClusterServices;
import io.macula.gossip.feature.LeaderView;
import io.macula.gossip.feature.WarningSource;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.SimpleAutowireCandidateResolver;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link GossipEndpoint}, and for
 * masking secrets in Spring Boot's other endpoints.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
public final class GossipEndpointAutoConfiguration {

	/**
	 * Matches the names of secret and cookie properties in any spelling, and the cookie
	 * variables that BEAM nodes also read.
	 */
	private static final Pattern NAMES = Pattern
		.compile("(?i).*gossip[._-].*(secret|cookie).*|(macula|release|erlang)[._-]cookie");

	/**
	 * Matches values that may embed such a property, such as a command line or JSON.
	 */
	private static final Pattern VALUES = Pattern.compile("(?is).*gossip.*(secret|cookie).*");

	/**
	 * Always mask the cluster's keys, even if {@code management.endpoint.env.show-values}
	 * shows other values. Anyone with a key can connect to every node.
	 */
	@Bean
	static SanitizingFunction gossipSanitizingFunction() {
		return (data) -> (NAMES.matcher(data.getKey()).matches()
				|| VALUES.matcher(String.valueOf(data.getValue())).matches()) ? data.withSanitizedValue() : data;
	}

	/**
	 * Also mask a key under another name, such as the variable that
	 * {@code macula.gossip.secret} refers to.
	 */
	@Bean
	static SanitizingFunction gossipKeySanitizingFunction(ObjectProvider<GossipProperties> properties) {
		return (data) -> (properties.stream().anyMatch((bound) -> isKey(data.getValue(), bound)))
				? data.withSanitizedValue() : data;
	}

	private static boolean isKey(@Nullable Object value, GossipProperties properties) {
		List<@Nullable String> keys = new ArrayList<>(properties.getAcceptedSecrets());
		keys.addAll(properties.getDistribution().getAcceptedCookies());
		keys.add(properties.getSecret());
		keys.add(properties.getDistribution().getCookie());
		return value != null && (keys.contains(value.toString())
				|| Stream.of(value.toString().split(",")).map(String::strip).anyMatch(keys::contains));
	}

	@Bean
	@ConditionalOnBean(GossipClusterService.class)
	@ConditionalOnAvailableEndpoint(GossipEndpoint.class)
	@ConditionalOnMissingBean
	GossipEndpoint gossipEndpoint(ConfigurableListableBeanFactory beanFactory, ObjectProvider<LeaderView> leadership,
			ObjectProvider<CacheReport> caches, ObjectProvider<WarningSource> warnings,
			ObjectProvider<GossipClusterService> primary) {
		return new GossipEndpoint(ClusterServices.in(beanFactory),
				(service) -> Optional.ofNullable(leadership.getIfUnique())
					.filter((found) -> service == primary.getIfUnique())
					.flatMap(LeaderView::getLeader),
				(service) -> Optional.ofNullable(caches.getIfUnique())
					.filter((found) -> service == primary.getIfUnique())
					.map(CacheReport::coverage)
					.orElseGet(List::of),
				WarningSource.of(warnings::stream)::warnings);
	}

	@Bean
	@ConditionalOnBean(GossipClusterService.class)
	@ConditionalOnWebEndpoint
	@ConditionalOnMissingBean
	GossipTargetsEndpoint gossipTargetsEndpoint(ConfigurableListableBeanFactory beanFactory) {
		return new GossipTargetsEndpoint(
				SimpleAutowireCandidateResolver.resolveAutowireCandidates(beanFactory, GossipClusterService.class)
					.values());
	}

}
