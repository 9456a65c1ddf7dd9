package io.macula.gossip.actuate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.feature.WarningSource;
import io.macula.gossip.net.IpLiteral;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.MimeType;
import org.springframework.util.MimeTypeUtils;
import org.springframework.util.StringUtils;

/**
 * {@link WebEndpoint} that serves a read-only page of the clusters. The page's script and
 * style sheet are separate files, so it works under a strict content security policy.
 */
@WebEndpoint(id = GossipDashboardEndpoint.ID)
public class GossipDashboardEndpoint {

	/**
	 * The id of the endpoint.
	 */
	public static final String ID = "gossipdashboard";

	/**
	 * Where the page's files are on the class path.
	 */
	public static final String LOCATION = "io/macula/gossip/actuate/dashboard/";

	private static final Map<String, String> FILES = Map.of("dashboard.js", "text/javascript", "dashboard.css",
			"text/css");

	private final List<GossipClusterService> services;

	private final DashboardData data;

	private final String directory;

	/**
	 * Create an endpoint.
	 * @param services the clusters
	 * @param local returns the facts of this instance in a cluster
	 * @param warnings returns what the features cannot cover
	 * @param path the endpoint's path below Actuator's base path
	 */
	public GossipDashboardEndpoint(Collection<GossipClusterService> services,
			Function<GossipClusterService, InstanceFacts> local, WarningSource warnings, String path) {
		this.services = List.copyOf(services);
		this.data = new DashboardData(local, warnings);
		// A relative address also works behind a proxy that changes the path
		this.directory = String.valueOf(StringUtils.getFilename(StringUtils.trimTrailingCharacter(path, '/')));
	}

	/**
	 * Return the page.
	 * @return the HTML
	 */
	@ReadOperation(produces = "text/html")
	public WebEndpointResponse<Object> page() {
		return text(read("dashboard.html").replace("{{directory}}", this.directory), "text/html");
	}

	/**
	 * Return one of the page's files, or its data.
	 * @param name {@code data}, or the name of the file
	 * @return the content, or the status 404
	 */
	@ReadOperation(produces = { "application/json", "text/javascript", "text/css" })
	public WebEndpointResponse<Object> resource(@Selector String name) {
		if (name.equals("data")) {
			return new WebEndpointResponse<>(OperationResponseBody.of(this.data.describe(this.services)),
					MimeTypeUtils.APPLICATION_JSON);
		}
		String type = FILES.get(name);
		return (type != null) ? text(read(name), type)
				: new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
	}

	/**
	 * Explain why a node is missing.
	 * @param cluster the name of the cluster
	 * @param node the name of the node, or its IP address
	 * @return the explanation, or {@code null} if there is no such cluster or the name is
	 * invalid
	 */
	@ReadOperation(produces = "application/json")
	public @Nullable List<String> explain(@Selector String cluster, @Selector String node) {
		InetAddress address = IpLiteral.parse(node);
		String name = (address != null) ? "unknown@" + node : node;
		return this.services.stream()
			.filter((service) -> service.getCluster().equals(cluster) && NodeName.isValid(name))
			.findFirst()
			.map((service) -> new ListBody<>((address != null)
					? AbsentNodes.explain(service, address, NodeName.of(name)) : service.explain(NodeName.of(name))))
			.orElse(null);
	}

	private static WebEndpointResponse<Object> text(String text, String type) {
		return new WebEndpointResponse<>(text, new MimeType(MimeType.valueOf(type), StandardCharsets.UTF_8));
	}

	private static String read(String file) {
		try {
			return new ClassPathResource(LOCATION + file, GossipDashboardEndpoint.class.getClassLoader())
				.getContentAsString(StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
