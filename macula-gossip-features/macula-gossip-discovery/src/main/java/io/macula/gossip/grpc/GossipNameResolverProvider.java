package io.macula.gossip.grpc;

import java.net.URI;
import java.util.Objects;
import java.util.function.Supplier;

import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.feature.FeatureNode;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Provides the scheme {@code gossip}. The JVM shares one registry, so the provider has no
 * state, and each channel carries its own context's cluster.
 */
public final class GossipNameResolverProvider extends NameResolverProvider {

	private static final String SCHEME = "gossip";

	private static final NameResolver.Args.Key<Source> SOURCE = NameResolver.Args.Key.create(SCHEME);

	static {
		NameResolverRegistry.getDefaultRegistry().register(new GossipNameResolverProvider());
	}

	private GossipNameResolverProvider() {
	}

	/**
	 * Let a channel resolve its target in a cluster.
	 * @param startNode starts the node for a call during start-up
	 */
	public static void bind(ManagedChannelBuilder<?> channel, Supplier<GossipClusterService> cluster,
			Supplier<Runnable> startNode) {
		channel.setNameResolverArg(SOURCE, new Source(cluster, startNode));
	}

	@Override
	public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
		if (!SCHEME.equals(target.getScheme())) {
			return null;
		}
		String path = Objects.toString(target.getPath(), "");
		Assert.isTrue(target.getAuthority() == null && path.matches("/[^/]+"),
				() -> "The gRPC target '%s' names no application. Use three slashes, as in gossip:///orders."
					.formatted(target));
		Source source = args.getArg(SOURCE);
		Assert.state(source != null,
				() -> "The channel for '%s' has no cluster. Create it with the GrpcChannelFactory bean."
					.formatted(target));
		return new GossipNameResolver(path.substring(1), FeatureNode.of(source.cluster().get()),
				source.startNode().get(), args);
	}

	@Override
	public String getDefaultScheme() {
		return SCHEME;
	}

	@Override
	protected boolean isAvailable() {
		return true;
	}

	/**
	 * Below that of DNS, which stays the default scheme.
	 */
	@Override
	protected int priority() {
		return 1;
	}

	private record Source(Supplier<GossipClusterService> cluster, Supplier<Runnable> startNode) {
	}

}
