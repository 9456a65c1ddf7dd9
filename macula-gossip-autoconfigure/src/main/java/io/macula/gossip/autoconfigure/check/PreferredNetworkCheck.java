package io.macula.gossip.autoconfigure.check;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipInterface;
import io.macula.gossip.Internal;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.feature.WarningSource;
import io.macula.gossip.support.ServiceInternals;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Warns if the node uses a network interface that the application's
 * {@code spring.cloud.inetutils} properties exclude. The starter does not apply those
 * properties, because that would move the nodes of existing clusters to another
 * interface. Thread-safe.
 */
@Internal
public final class PreferredNetworkCheck implements ApplicationListener<ApplicationReadyEvent>, WarningSource {

	private static final Log logger = LogFactory.getLog(PreferredNetworkCheck.class);

	private static final String PREFERRED = "spring.cloud.inetutils.preferred-networks";

	private static final String IGNORED = "spring.cloud.inetutils.ignored-interfaces";

	private static final String SITE_LOCAL = "spring.cloud.inetutils.use-only-site-local-interfaces";

	private final Environment environment;

	private final ObjectProvider<GossipClusterService> service;

	private final AtomicBoolean logged = new AtomicBoolean();

	public PreferredNetworkCheck(Environment environment, ObjectProvider<GossipClusterService> service) {
		this.environment = environment;
		this.service = service;
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		this.service.ifUnique((cluster) -> warnings(cluster).stream()
			.filter((warning) -> this.logged.compareAndSet(false, true))
			.forEach(logger::warn));
	}

	@Override
	public List<String> warnings(GossipClusterService cluster) {
		return Advisory.find("the interfaces against spring.cloud.inetutils", () -> {
			List<String> settings = Stream.of(PREFERRED, IGNORED).filter((name) -> !values(name).isEmpty()).toList();
			return (!settings.isEmpty() && ServiceInternals.of(cluster).choosesInterface()) ? compare(cluster, settings)
					: List.of();
		});
	}

	private List<String> compare(GossipClusterService cluster, List<String> settings) throws SocketException {
		List<GossipInterface> used = cluster.getStatus().interfaces();
		List<String> allowed = allowedInterfaces();
		if (used.isEmpty() || allowed.isEmpty()
				|| used.stream().map(GossipInterface::name).anyMatch(allowed::contains)) {
			return List.of();
		}
		return List
			.of("Cluster '%s' uses the interface '%s' (%s), which is excluded by %s. The starter does not follow spring.cloud.inetutils, so it may not find the other nodes. Set macula.gossip.interfaces=%s, or set it to %2$s to keep this interface."
				.formatted(cluster.getCluster(), used.get(0).name(), used.get(0).address().getHostAddress(),
						String.join(" and ", settings), allowed.get(0)));
	}

	/**
	 * Return the interfaces that Spring Cloud would consider, its choice first.
	 */
	private List<String> allowedInterfaces() throws SocketException {
		Map<Integer, String> allowed = new TreeMap<>();
		for (NetworkInterface candidate : NetworkInterface.networkInterfaces().toList()) {
			if (candidate.isUp()
					&& values(IGNORED).stream().noneMatch(String.valueOf(candidate.getDisplayName())::matches)
					&& candidate.inetAddresses().anyMatch(this::isPreferred)) {
				allowed.put(candidate.getIndex(), candidate.getName());
			}
		}
		return List.copyOf(allowed.values());
	}

	private boolean isPreferred(InetAddress address) {
		String text = address.getHostAddress();
		List<String> networks = values(PREFERRED);
		return address instanceof Inet4Address && !address.isLoopbackAddress() && (networks.isEmpty()
				|| networks.stream().anyMatch((network) -> text.startsWith(network) || text.matches(network)));
	}

	private List<String> values(String name) {
		Binder binder = Binder.get(this.environment);
		// Spring Cloud then ignores the preferred networks
		if (name.equals(PREFERRED) && binder.bind(SITE_LOCAL, Boolean.class).orElseGet(() -> false)) {
			return List.of();
		}
		return binder.bind(name, Bindable.listOf(String.class)).orElseGet(List::of);
	}

}
