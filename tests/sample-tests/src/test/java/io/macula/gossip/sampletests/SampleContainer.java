package io.macula.gossip.sampletests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.jayway.jsonpath.JsonPath;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * A container that runs the sample application. HTTP requests are sent from inside the
 * container, so they work even when the container is disconnected from its network.
 */
public final class SampleContainer extends GenericContainer<SampleContainer> {

	private static final Pattern EVENT = Pattern
		.compile("^(\\S+) .*MembershipController\\s+: (\\S+) is (up|down: \\S+)$");

	private static final int STOP_SECONDS = 10;

	private final List<BridgeNetwork> furtherNetworks;

	private final List<String> log = new CopyOnWriteArrayList<>();

	private volatile int watchedFrom;

	public SampleContainer(BridgeNetwork network, BridgeNetwork... furtherNetworks) {
		this(network.network(), furtherNetworks);
	}

	public SampleContainer(Network network, BridgeNetwork... furtherNetworks) {
		super(Docker.image());
		this.furtherNetworks = List.of(furtherNetworks);
		withNetwork(network);
		withEnv("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx96m");
		withEnv("SPRING_CLOUD_INETUTILS_IGNOREDINTERFACES", ".*");
		// Use loopback as the upstream DNS server, so that no DNS query leaves the
		// machine. Docker still resolves container names.
		withCreateContainerCmdModifier((command) -> command.getHostConfig().withDns("127.0.0.1"));
		withLogConsumer(this::add);
		waitingFor(Wait.forLogMessage(".*Started SampleApplication.*\\n", 1));
	}

	@Override
	protected void containerIsCreated(String containerId) {
		this.furtherNetworks.forEach((network) -> network.connect(containerId));
	}

	/**
	 * Return the node's current name.
	 */
	public String nodeName() {
		return JsonPath.read(get("/actuator/gossip"), "$.clusters.default.node");
	}

	/**
	 * Return the names of the nodes that the endpoint shows as connected or suspected.
	 */
	public Set<String> up() {
		List<String> names = JsonPath.read(get("/actuator/gossip"),
				"$.clusters.default.members[?(@.state in ['connected', 'suspected'])].name");
		return new TreeSet<>(names);
	}

	/**
	 * Return the problems that the health indicator reports.
	 */
	public List<String> problems() {
		return JsonPath.read(get("/actuator/health"), "$.components.gossip.details.problems");
	}

	public boolean isUp() {
		return "UP".equals(JsonPath.read(get("/actuator/health"), "$.components.gossip.status"));
	}

	/**
	 * Return the events logged since the last call to {@link #watch()}, in order.
	 */
	public List<String> seen() {
		return events().stream().skip(this.watchedFrom).map(Event::toString).toList();
	}

	/**
	 * Return the events logged for one node since the last call to {@link #watch()}.
	 */
	public List<String> seenOf(String node) {
		return seen().stream().filter((line) -> line.startsWith(node + " ")).toList();
	}

	/**
	 * Return when an event was first logged after the last call to {@link #watch()}.
	 */
	public Instant timeOf(String line) {
		return events().stream()
			.skip(this.watchedFrom)
			.filter((event) -> event.toString().equals(line))
			.findFirst()
			.orElseThrow()
			.at();
	}

	/**
	 * Return all membership events that the container has logged, in order.
	 */
	public List<Event> events() {
		return this.log.stream()
			.map(EVENT::matcher)
			.filter(Matcher::find)
			.map((line) -> new Event(OffsetDateTime.parse(line.group(1)).toInstant(), line.group(2), line.group(3)))
			.toList();
	}

	/**
	 * Make {@link #seen()} ignore the events logged so far.
	 */
	public void watch() {
		this.watchedFrom = events().size();
	}

	/**
	 * Return the index of this container's bridge port. A bridge port is a network
	 * interface on the Docker host.
	 */
	public String bridgePort() {
		return bash("read -r port </sys/class/net/eth0/iflink; echo -n $port");
	}

	public void pause() {
		getDockerClient().pauseContainerCmd(getContainerId()).exec();
	}

	public void unpause() {
		getDockerClient().unpauseContainerCmd(getContainerId()).exec();
	}

	public void kill() {
		getDockerClient().killContainerCmd(getContainerId()).exec();
	}

	/**
	 * Stop the container as {@code docker stop} does.
	 * @return the exit status of the container's main process
	 */
	public long terminate() {
		getDockerClient().stopContainerCmd(getContainerId()).withTimeout(STOP_SECONDS).exec();
		InspectContainerResponse.ContainerState state = getCurrentContainerInfo().getState();
		return state.getExitCodeLong();
	}

	@Override
	public String toString() {
		return getContainerId() + ":\n" + String.join("\n", this.log);
	}

	private void add(OutputFrame frame) {
		frame.getUtf8String().lines().forEach(this.log::add);
	}

	private String get(String path) {
		String response = bash(
				"exec 3<>/dev/tcp/127.0.0.1/8080; printf 'GET " + path + " HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3");
		return response.substring(response.indexOf("\r\n\r\n") + 4);
	}

	private String bash(String command) {
		try {
			return execInContainer("bash", "-c", command).getStdout();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * A logged membership event.
	 */
	public record Event(Instant at, String node, String change) {

		@Override
		public String toString() {
			return this.node + " is " + this.change;
		}

	}

}
