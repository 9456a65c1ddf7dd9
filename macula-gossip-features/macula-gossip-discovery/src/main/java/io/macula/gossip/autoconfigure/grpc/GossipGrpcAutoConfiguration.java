package io.macula.gossip.autoconfigure.grpc;

import java.util.function.Supplier;

import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.lifecycle.EarlyStart;
import io.macula.gossip.grpc.GossipNameResolverProvider;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that publishes a gRPC server's port,
 * and resolves targets such as {@code gossip:///orders}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnClass({ GrpcChannelBuilderCustomizer.class, NameResolver.Args.Key.class })
@ConditionalOnSingleCandidate(GossipClusterService.class)
@EnableConfigurationProperties(GossipProperties.class)
public final class GossipGrpcAutoConfiguration {

	@Bean
	GrpcServerMetadata gossipGrpcServerMetadata(ApplicationContext context, GossipProperties properties) {
		return new GrpcServerMetadata(context, properties);
	}

	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	EarlyStart gossipEarlyStart(GossipClusterService cluster, BeanFactory beans) {
		return new EarlyStart(cluster, beans);
	}

	@Bean
	<T extends ManagedChannelBuilder<T>> GrpcChannelBuilderCustomizer<T> gossipGrpcChannelCustomizer(
			ObjectProvider<GossipClusterService> cluster, ObjectProvider<EarlyStart> earlyStart) {
		// Lazily, because a bean that the service needs may have a channel
		Supplier<GossipClusterService> service = SingletonSupplier.of(cluster::getObject);
		Supplier<Runnable> startNode = SingletonSupplier.of(() -> earlyStart.getObject()::startCluster);
		return (target, builder) -> GossipNameResolverProvider.bind(builder, service, startNode);
	}

}
