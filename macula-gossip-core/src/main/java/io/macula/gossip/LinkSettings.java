package io.macula.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.util.unit.DataSize;

/**
 * Settings for links in connection mode {@code distribution}. Not thread-safe. The
 * settings are validated when the service is built.
 * <p>
 * With certificates, both sides present one, and it is checked only when a link opens.
 * After it expires, existing links stay up, and two processes that have linked before can
 * resume their TLS session for up to a day. Java does not check the expiry of a
 * certificate that is itself in the truststore. OTP verifies the host that it dials by
 * default, and matches only DNS names.
 * <p>
 * A link queues up to 10,000 outgoing messages or 32 MiB, or twice the maximum message
 * size if that is larger. Control traffic gets an eighth of that, and beyond each link's
 * first 16 KiB, a sixteenth of the heap in total. Incoming messages beyond each link's
 * first 68 KiB share a quarter of the heap. If one member exhausts that memory, other
 * nodes' large messages are dropped.
 */
public class LinkSettings extends LinkResources {

	private static final DataSize LEAST_MESSAGE_SIZE = DataSize.ofKilobytes(64);

	private static final DataSize GREATEST_MESSAGE_SIZE = DataSize.ofMegabytes(128);

	/**
	 * Key that two nodes must share to link (Erlang's magic cookie). If not set, it is
	 * read from the environment variable MACULA_COOKIE, RELEASE_COOKIE or ERLANG_COOKIE,
	 * or else derived from the secret. Without either, the default cookie for open
	 * clusters is used.
	 */
	private @Nullable String cookie;

	/**
	 * Additional cookies that are accepted. Use them to rotate the cookie one node at a
	 * time.
	 */
	private List<String> acceptedCookies = new ArrayList<>();

	/**
	 * TCP port on which links are accepted, or 0 to let the system choose.
	 */
	private int port;

	/**
	 * TCP port under which the port for links is published. If not set, the same port.
	 */
	private @Nullable Integer advertisedPort;

	/**
	 * TCP port of EPMD, on this host and on the hosts of the other nodes.
	 */
	private int epmdPort = 4369;

	/**
	 * Whether to start an embedded EPMD if none is running on this host.
	 */
	private boolean embeddedEpmd = true;

	/**
	 * Time without traffic after which a link is closed (Erlang's net_ticktime). Use the
	 * same value on every node. A longer time detects an unreachable host later. A
	 * quarter of the time must exceed the longest pause of any node.
	 */
	private Duration tickTime = Duration.ofSeconds(60);

	/**
	 * Maximum duration of a connection attempt, from the host name lookup to the end of
	 * the handshake.
	 */
	private Duration connectTimeout = Duration.ofSeconds(5);

	/**
	 * Whether this node is hidden, so that Erlang nodes do not list it among their
	 * visible nodes.
	 */
	private boolean hidden = true;

	/**
	 * Nodes that this node dials. Inbound connections are authenticated by their cookie
	 * only.
	 */
	private ConnectTo connectTo = ConnectTo.PROVEN;

	/**
	 * Whether links are encrypted with a key that is derived from the secret or cookie.
	 * An SSL bundle takes precedence.
	 */
	private Encryption encryption = Encryption.PREFERRED;

	/**
	 * Interfaces on which this node listens for links and, if embedded, for EPMD.
	 */
	private ListenOn listenOn = ListenOn.CHOSEN;

	/**
	 * Maximum size of a sent or received message, including protocol overhead. Larger
	 * messages are rejected. A higher limit lets other nodes use more heap at once; all
	 * incoming messages share a quarter of the heap.
	 */
	private DataSize maxMessageSize = DataSize.ofMegabytes(16);

	/**
	 * Create settings with the defaults.
	 */
	public LinkSettings() {
	}

	/**
	 * Create a copy.
	 * @param other the settings to copy
	 */
	public LinkSettings(LinkSettings other) {
		super(other);
		this.cookie = other.cookie;
		this.acceptedCookies = new ArrayList<>(other.acceptedCookies);
		this.port = other.port;
		this.advertisedPort = other.advertisedPort;
		this.epmdPort = other.epmdPort;
		this.embeddedEpmd = other.embeddedEpmd;
		this.tickTime = other.tickTime;
		this.connectTimeout = other.connectTimeout;
		this.hidden = other.hidden;
		this.connectTo = other.connectTo;
		this.encryption = other.encryption;
		this.listenOn = other.listenOn;
		this.maxMessageSize = other.maxMessageSize;
	}

	/**
	 * Validate these settings.
	 * @throws GossipConfigurationException if a value is invalid
	 */
	public void check() {
		require(this.port >= 0 && this.port <= 65535, "port", this.port, "is not a valid TCP port.",
				"Use a port from 1 to 65535, or 0 to let the system choose.");
		require(this.epmdPort >= 1 && this.epmdPort <= 65535, "epmd-port", this.epmdPort, "is not a valid TCP port.",
				"Use a port from 1 to 65535. Erlang's default is 4369.");
		require(this.port != this.epmdPort, "port", this.port, "is also the EPMD port.",
				"Use a different port, or 0 to let the system choose.");
		if (this.advertisedPort != null) {
			require(this.advertisedPort >= 1 && this.advertisedPort <= 65535, "advertised-port", this.advertisedPort,
					"is not a TCP port.", "Use one from 1 to 65535, or leave the property out.");
			require(this.port != 0, "advertised-port", this.advertisedPort,
					"is advertised, but links are accepted on a random port.",
					"Set macula.gossip.distribution.port to the port that it is mapped to.");
		}
		requireBetween("tick-time", this.tickTime, Duration.ofMillis(100), Duration.ofDays(1));
		require(this.maxMessageSize.compareTo(LEAST_MESSAGE_SIZE) >= 0
				&& this.maxMessageSize.compareTo(GREATEST_MESSAGE_SIZE) <= 0, "max-message-size", this.maxMessageSize,
				"is out of range.", "Use a size from 64KB to 128MB.");
		requireBetween("connect-timeout", this.connectTimeout, Duration.ofMillis(1), Duration.ofHours(1));
	}

	private static void requireBetween(String setting, Duration value, Duration least, Duration most) {
		require(value.compareTo(least) >= 0 && value.compareTo(most) <= 0, setting, value, "is out of range.",
				"Use a duration from " + least + " to " + most + ".");
	}

	private static void require(boolean condition, String setting, Object value, String problem, String remedy) {
		if (!condition) {
			throw new GossipConfigurationException("distribution." + setting, value + " " + problem, remedy);
		}
	}

	/**
	 * Return the cookie, the key that two nodes must share to link.
	 * @return the cookie, or {@code null} if it is taken from the environment, derived
	 * from the secret, or the default for open clusters
	 */
	public @Nullable String getCookie() {
		return this.cookie;
	}

	/**
	 * Set the cookie, the key that two nodes must share to link.
	 * @param cookie the cookie, 1 to 255 ISO 8859-1 characters; {@code null} to use the
	 * cookie from the environment, one derived from the secret, or the default for open
	 * clusters
	 */
	public void setCookie(@Nullable String cookie) {
		this.cookie = cookie;
	}

	/**
	 * Return the additional cookies that are accepted.
	 * @return the cookies
	 */
	public List<String> getAcceptedCookies() {
		return this.acceptedCookies;
	}

	/**
	 * Set additional cookies to accept, so that the cookie can be rotated one node at a
	 * time.
	 * @param acceptedCookies the cookies
	 */
	public void setAcceptedCookies(List<String> acceptedCookies) {
		this.acceptedCookies = acceptedCookies;
	}

	/**
	 * Return the TCP port that links are accepted on.
	 * @return the port, or 0 to let the system choose
	 */
	public int getPort() {
		return this.port;
	}

	/**
	 * Set the TCP port that links are accepted on.
	 * @param port from 1 to 65535, or 0 to let the system choose
	 */
	public void setPort(int port) {
		this.port = port;
	}

	/**
	 * Return the TCP port at which other nodes reach the port for links.
	 * @return the port, or {@code null} if it is not translated
	 */
	public @Nullable Integer getAdvertisedPort() {
		return this.advertisedPort;
	}

	/**
	 * Set the TCP port at which other nodes reach the port for links. It is used in
	 * announcements, challenge responses and EPMD. Requires a fixed {@link #setPort
	 * port}.
	 * @param advertisedPort from 1 to 65535, or {@code null} if the port is not
	 * translated
	 */
	public void setAdvertisedPort(@Nullable Integer advertisedPort) {
		this.advertisedPort = advertisedPort;
	}

	/**
	 * Return the TCP port of EPMD on both the local and remote hosts.
	 * @return the port
	 */
	public int getEpmdPort() {
		return this.epmdPort;
	}

	/**
	 * Set the TCP port of EPMD on both the local and remote hosts.
	 * @param epmdPort from 1 to 65535
	 */
	public void setEpmdPort(int epmdPort) {
		this.epmdPort = epmdPort;
	}

	/**
	 * Return whether this process may run an embedded EPMD if no EPMD responds on its
	 * port.
	 * @return whether the embedded EPMD is enabled
	 */
	public boolean isEmbeddedEpmd() {
		return this.embeddedEpmd;
	}

	/**
	 * Set whether this process may run an embedded EPMD if no EPMD responds on its port.
	 * @param embeddedEpmd whether to enable the embedded EPMD
	 */
	public void setEmbeddedEpmd(boolean embeddedEpmd) {
		this.embeddedEpmd = embeddedEpmd;
	}

	/**
	 * Return how long a link may be silent before the node is considered down.
	 * @return the tick time
	 */
	public Duration getTickTime() {
		return this.tickTime;
	}

	/**
	 * Set how long a link may be silent before the node is considered down. Equivalent to
	 * Erlang's {@code net_ticktime}.
	 * @param tickTime from 100 ms to a day
	 */
	public void setTickTime(Duration tickTime) {
		this.tickTime = tickTime;
	}

	/**
	 * Return the timeout for a connection attempt.
	 * @return the timeout
	 */
	public Duration getConnectTimeout() {
		return this.connectTimeout;
	}

	/**
	 * Set the timeout for a connection attempt, from the host name lookup to the end of
	 * the handshake.
	 * @param connectTimeout from 1 ms to 1 h
	 */
	public void setConnectTimeout(Duration connectTimeout) {
		this.connectTimeout = connectTimeout;
	}

	/**
	 * Return whether this node is excluded from other nodes' lists of visible nodes.
	 * @return whether it is hidden
	 */
	public boolean isHidden() {
		return this.hidden;
	}

	/**
	 * Set whether this node is excluded from other nodes' lists of visible nodes.
	 * @param hidden whether it is hidden
	 */
	public void setHidden(boolean hidden) {
		this.hidden = hidden;
	}

	/**
	 * Return whether links are encrypted with the secret or cookie.
	 * @return the policy
	 */
	public Encryption getEncryption() {
		return this.encryption;
	}

	/**
	 * Set whether links are encrypted with the secret or cookie.
	 * @param encryption the policy; a {@linkplain #useTls TLS configuration} takes
	 * precedence
	 */
	public void setEncryption(Encryption encryption) {
		this.encryption = encryption;
	}

	/**
	 * Return the policy that determines which nodes this node connects to.
	 * @return the policy
	 */
	public ConnectTo getConnectTo() {
		return this.connectTo;
	}

	/**
	 * Set the policy that determines which nodes this node connects to.
	 * @param connectTo the policy
	 */
	public void setConnectTo(ConnectTo connectTo) {
		this.connectTo = connectTo;
	}

	/**
	 * Return the interfaces on which this node listens.
	 * @return the interface selection
	 */
	public ListenOn getListenOn() {
		return this.listenOn;
	}

	/**
	 * Set the interfaces on which this node listens for links and, if it runs the
	 * embedded EPMD, for EPMD requests.
	 * @param listenOn the interface selection
	 */
	public void setListenOn(ListenOn listenOn) {
		this.listenOn = listenOn;
	}

	/**
	 * Return the maximum size of a sent or received message.
	 * @return the size
	 */
	public DataSize getMaxMessageSize() {
		return this.maxMessageSize;
	}

	/**
	 * Set the maximum size of a sent or received message, including protocol overhead.
	 * Incoming messages must fit in a quarter of the heap, and each needs up to 1.5 times
	 * its size while it is being received.
	 * @param maxMessageSize from 64 KB to 128 MB
	 */
	public void setMaxMessageSize(DataSize maxMessageSize) {
		this.maxMessageSize = maxMessageSize;
	}

}
