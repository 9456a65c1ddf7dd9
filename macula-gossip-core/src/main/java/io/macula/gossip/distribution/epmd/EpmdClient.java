package io.macula.gossip.distribution.epmd;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import io.macula.gossip.distribution.epmd.EpmdException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * A client for one EPMD (ERTS User's Guide, "Distribution Protocol", section "EPMD
 * Protocol"). It holds no connection or thread: each call opens its own connection and
 * blocks for at most the connect timeout plus the read timeout. Responses are untrusted,
 * so they are bounded in length and time, and rejected unless they match the protocol
 * exactly. Immutable and thread-safe.
 */
public final class EpmdClient {

	/**
	 * Maximum number of bytes read from a NAMES response, enough for about 500 nodes.
	 */
	static final int MAX_NAMES_BYTES = 16 * 1024;

	private static final String NAME = "name ";

	private static final String PORT_OF_NAME = " at port ";

	private final String host;

	private final int port;

	private final Duration connectTimeout;

	private final Duration readTimeout;

	/**
	 * Create a client without connecting.
	 * @param host the host name or address of the EPMD; a name is resolved on each call
	 * @param port the EPMD port
	 * @param connectTimeout the connect timeout, from 1 ms to an hour
	 * @param readTimeout the timeout for a complete response, from 1 ms to an hour
	 * @throws IllegalArgumentException if a value is out of range
	 */
	public EpmdClient(String host, int port, Duration connectTimeout, Duration readTimeout) {
		this.host = host;
		this.port = port;
		this.connectTimeout = EpmdSettings.checkTimeout("Connect timeout", connectTimeout);
		this.readTimeout = EpmdSettings.checkTimeout("Read timeout", readTimeout);
	}

	/**
	 * Look up a node ({@code PORT_PLEASE2_REQ}).
	 * @param name the part of the node name before the {@code @}
	 * @return the node, or empty if the name is not registered
	 * @throws EpmdException if the response is missing or malformed
	 * @throws IllegalArgumentException if the name is invalid; see {@link EpmdNode}
	 */
	public Optional<EpmdNode> lookUp(String name) throws EpmdException {
		if (!EpmdProtocol.isName(name)) {
			throw new IllegalArgumentException(
					"Cannot look up '%s': use the part of the node name before the '@'".formatted(name));
		}
		try (EpmdExchange exchange = open()) {
			return lookUp(name, exchange);
		}
	}

	static Optional<EpmdNode> lookUp(String name, EpmdExchange exchange) throws EpmdException {
		byte[] encodedName = EpmdProtocol.encode(name);
		exchange.send(EpmdProtocol.request(EpmdProtocol.PORT_PLEASE2_REQ, encodedName));
		ByteBuffer head = exchange.read(2);
		if (head.get() != EpmdProtocol.PORT2_RESP) {
			throw exchange.malformed("tag %d instead of PORT2_RESP (119)".formatted(head.get(0) & 0xFF));
		}
		if (head.get() != EpmdProtocol.OK) {
			return Optional.empty();
		}
		return Optional.of(readNode(exchange, name, encodedName));
	}

	private static EpmdNode readNode(EpmdExchange exchange, String name, byte[] encodedName) throws EpmdException {
		ByteBuffer fixed = exchange.read(10);
		int nodePort = Short.toUnsignedInt(fixed.getShort());
		boolean hidden = fixed.get() == EpmdProtocol.HIDDEN_NODE;
		int protocol = fixed.get() & 0xFF;
		int highest = Short.toUnsignedInt(fixed.getShort());
		int lowest = Short.toUnsignedInt(fixed.getShort());
		int nameLength = Short.toUnsignedInt(fixed.getShort());
		if (nodePort == 0 || protocol != EpmdProtocol.TCP_IP || lowest > highest) {
			throw exchange.malformed("node '%s' at port %d, with protocol %d and versions %d to %d".formatted(name,
					nodePort, protocol, lowest, highest));
		}
		if (nameLength != encodedName.length || !exchange.read(nameLength).equals(ByteBuffer.wrap(encodedName))) {
			throw exchange.malformed("the response is for a name other than '%s'".formatted(name));
		}
		int extraLength = Short.toUnsignedInt(exchange.read(2).getShort());
		if (extraLength > EpmdProtocol.MAX_EXTRA_BYTES) {
			throw exchange
				.malformed("%d extra bytes, more than %d".formatted(extraLength, EpmdProtocol.MAX_EXTRA_BYTES));
		}
		exchange.read(extraLength);
		return new EpmdNode(name, nodePort, hidden, lowest, highest);
	}

	/**
	 * List all registered nodes ({@code NAMES_REQ}).
	 * @return the ports by node name, for as many nodes as fit into
	 * {@value #MAX_NAMES_BYTES} bytes
	 * @throws EpmdException if the response is missing or malformed
	 */
	public Map<String, Integer> names() throws EpmdException {
		try (EpmdExchange exchange = open()) {
			return names(exchange);
		}
	}

	static Map<String, Integer> names(EpmdExchange exchange) throws EpmdException {
		exchange.send(EpmdProtocol.request(EpmdProtocol.NAMES_REQ, new byte[0]));
		// Skip EPMD's own port, which is already known
		exchange.read(4);
		String text = new String(exchange.readToEnd(MAX_NAMES_BYTES), StandardCharsets.UTF_8);
		Map<String, Integer> ports = new HashMap<>();
		int start = 0;
		for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
			addPort(text.substring(start, end), ports);
			start = end + 1;
		}
		return ports;
	}

	private static void addPort(String line, Map<String, Integer> ports) {
		int nameEnd = line.lastIndexOf(PORT_OF_NAME);
		if (line.startsWith(NAME) && nameEnd > NAME.length()) {
			try {
				int port = Integer.parseInt(line.substring(nameEnd + PORT_OF_NAME.length()));
				if (port > 0 && port <= 0xFFFF) {
					ports.put(line.substring(NAME.length(), nameEnd), port);
				}
			}
			catch (NumberFormatException ex) {
				// Skip the line; the node can still be looked up individually
			}
		}
	}

	/**
	 * Register a node ({@code ALIVE2_REQ}).
	 * @param node the node to register
	 * @return the registration, which lasts until it is closed or lost
	 * @throws EpmdException if the registration failed, with {@link Reason#REFUSED} if
	 * the name is in use
	 */
	public EpmdRegistration register(EpmdNode node) throws EpmdException {
		return register(node, open());
	}

	static EpmdRegistration register(EpmdNode node, EpmdExchange exchange) throws EpmdException {
		@Nullable EpmdRegistration registration = null;
		try {
			exchange.send(aliveRequest(node));
			ByteBuffer head = exchange.read(2);
			byte tag = head.get();
			if (tag != EpmdProtocol.ALIVE2_RESP && tag != EpmdProtocol.ALIVE2_X_RESP) {
				throw exchange
					.malformed("tag %d instead of ALIVE2_RESP (121) or ALIVE2_X_RESP (118)".formatted(tag & 0xFF));
			}
			int result = head.get() & 0xFF;
			if (result != EpmdProtocol.OK) {
				throw refused(node, exchange.peer(), result);
			}
			long creation = (tag == EpmdProtocol.ALIVE2_RESP) ? Short.toUnsignedInt(exchange.read(2).getShort())
					: exchange.read(4).getInt() & 0xFFFFFFFFL;
			registration = new EpmdRegistration(creation, exchange);
			return registration;
		}
		finally {
			// After any failure, an open connection could keep the name registered with
			// no owner
			if (registration == null) {
				exchange.close();
			}
		}
	}

	private static byte[] aliveRequest(EpmdNode node) {
		byte[] name = EpmdProtocol.encode(node.name());
		byte[] extra = EpmdProtocol.encode(node.hidden() ? "" : EpmdProtocol.JVM_NODE);
		int length = EpmdProtocol.ALIVE2_REQ_OVERHEAD + name.length + extra.length;
		return ByteBuffer.allocate(2 + length)
			.putShort((short) length)
			.put(EpmdProtocol.ALIVE2_REQ)
			.putShort((short) node.port())
			.put((node.hidden()) ? EpmdProtocol.HIDDEN_NODE : EpmdProtocol.NORMAL_NODE)
			.put(EpmdProtocol.TCP_IP)
			.putShort((short) node.highestVersion())
			.putShort((short) node.lowestVersion())
			.putShort((short) name.length)
			.put(name)
			.putShort((short) extra.length)
			.put(extra)
			.array();
	}

	// epmd uses one result code for every refusal. Its other causes (a name that is too
	// long or not UTF-8) cannot occur with an EpmdNode
	private static EpmdException refused(EpmdNode node, String peer, int result) {
		return new EpmdException(Reason.REFUSED,
				"EPMD at %s refused the registration: name '%s' is already registered on this host (result %d); choose another name or stop the node that uses it"
					.formatted(peer, node.name(), result),
				null);
	}

	private EpmdExchange open() throws EpmdException {
		return EpmdExchange.open(this.host, this.port, this.connectTimeout, this.readTimeout);
	}

}
