package io.macula.gossip;

/**
 * The metadata keys that describe a node's web server. A node with an application name
 * and {@link #HTTP_PORT} is a service instance; the other keys are published only if they
 * differ from their defaults. The management keys are those that Spring Boot Admin reads.
 */
public final class ServiceMetadata {

	/**
	 * Port of the web server.
	 */
	public static final String HTTP_PORT = "http.port";

	/**
	 * Takes the place of {@link #HTTP_PORT} while the node is out of rotation, so that no
	 * caller finds it.
	 */
	public static final String HTTP_INACTIVE_PORT = "http.inactive-port";

	/**
	 * Host of the web server. By default the address of the node's link.
	 */
	public static final String HTTP_HOST = "http.host";

	/**
	 * {@code http} (the default) or {@code https}.
	 */
	public static final String HTTP_SCHEME = "http.scheme";

	/**
	 * Path below which the application serves requests. Empty by default.
	 */
	public static final String HTTP_CONTEXT_PATH = "http.context-path";

	/**
	 * Port of Actuator. By default the web server's.
	 */
	public static final String MANAGEMENT_PORT = "management.port";

	/**
	 * Host of Actuator. By default the web server's.
	 */
	public static final String MANAGEMENT_ADDRESS = "management.address";

	/**
	 * Scheme of Actuator. By default the web server's.
	 */
	public static final String MANAGEMENT_SCHEME = "management.scheme";

	/**
	 * Full path of Actuator's endpoints, by default {@code /actuator}.
	 */
	public static final String MANAGEMENT_CONTEXT_PATH = "management.context-path";

	/**
	 * Path of the health endpoint below Actuator's, by default {@code health}.
	 */
	public static final String HEALTH_PATH = "health.path";

	/**
	 * Path of the Prometheus endpoint, relative to {@link #MANAGEMENT_CONTEXT_PATH}.
	 * Defaults to {@code prometheus}.
	 */
	public static final String PROMETHEUS_PATH = "prometheus.path";

	/** Port of the gRPC server. */
	public static final String GRPC_PORT = "grpc.port";

	/** Takes the place of {@link #GRPC_PORT} while the node is out of rotation. */
	public static final String GRPC_INACTIVE_PORT = "grpc.inactive-port";

	/** Host of the gRPC server. Defaults to the address of the node's link. */
	public static final String GRPC_HOST = "grpc.host";

	/**
	 * Name of the Kubernetes pod, for operators. Published only in a pod.
	 */
	public static final String POD = "pod";

	private ServiceMetadata() {
	}

}
