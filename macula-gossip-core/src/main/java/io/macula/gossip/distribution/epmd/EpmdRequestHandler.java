package io.macula.gossip.distribution.epmd;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Turns EPMD requests into responses, without I/O (ERTS User's Guide, "Distribution
 * Protocol", section "EPMD Protocol"). As with epmd, only local clients may register and
 * dump, and any client may look up and list names. Owned by the server thread.
 */
final class EpmdRequestHandler {

	private static final Log logger = LogFactory.getLog(EpmdRequestHandler.class);

	/**
	 * Size of a node description (from port to extra length) in bytes, excluding the name
	 * and the extra field.
	 */
	private static final int DESCRIPTION_OVERHEAD = EpmdProtocol.ALIVE2_REQ_OVERHEAD - 1;

	/**
	 * The creation that epmd sends with a refusal. Clients ignore it.
	 */
	private static final int NO_CREATION = 99;

	private final EpmdRegistry registry;

	EpmdRequestHandler(EpmdRegistry registry) {
		this.registry = registry;
	}

	/**
	 * Handle a request.
	 * @param request the request without its length prefix, at least one byte
	 * @param local returns whether the client is on this host; evaluated only when needed
	 * @return the response, or {@code null} if the connection must be closed without one
	 */
	@Nullable EpmdResponse handle(ByteBuffer request, BooleanSupplier local) {
		return switch (request.get()) {
			case EpmdProtocol.ALIVE2_REQ -> (local.getAsBoolean()) ? register(request.slice()) : null;
			case EpmdProtocol.PORT_PLEASE2_REQ -> lookUp(request);
			case EpmdProtocol.NAMES_REQ -> EpmdResponse.thenClose(ByteBuffer.wrap(this.registry.names()));
			case EpmdProtocol.DUMP_REQ ->
				(local.getAsBoolean()) ? EpmdResponse.thenClose(ByteBuffer.wrap(this.registry.dump())) : null;
			case EpmdProtocol.KILL_REQ -> (local.getAsBoolean()) ? refuseKill() : null;
			case EpmdProtocol.STOP_REQ -> (local.getAsBoolean()) ? refuseStop() : null;
			default -> null;
		};
	}

	private EpmdResponse refuseKill() {
		this.registry.foreign().refused("-kill");
		// The same response as epmd without -relaxed_command_check
		return EpmdResponse.thenClose(ByteBuffer.wrap("NO".getBytes(StandardCharsets.US_ASCII)));
	}

	private @Nullable EpmdResponse refuseStop() {
		this.registry.foreign().refused("-stop");
		return null;
	}

	private @Nullable EpmdResponse register(ByteBuffer request) {
		if (request.remaining() < DESCRIPTION_OVERHEAD) {
			return null;
		}
		int nodePort = unsigned(request, 0);
		int highestVersion = unsigned(request, 4);
		int nameLength = unsigned(request, 8);
		if (nameLength == 0 || request.remaining() < DESCRIPTION_OVERHEAD + nameLength) {
			return null;
		}
		int extraLength = unsigned(request, 10 + nameLength);
		int length = DESCRIPTION_OVERHEAD + nameLength + extraLength;
		if (request.remaining() < length) {
			return null;
		}
		String name = EpmdProtocol.decode(request.slice(10, nameLength));
		if (name == null || !EpmdProtocol.isName(name) || nodePort == 0 || extraLength > EpmdProtocol.MAX_EXTRA_BYTES) {
			logger.debug("Refused to register a node: invalid name or port, or too much extra data");
			return EpmdResponse.thenClose(alive2Response(highestVersion, EpmdProtocol.REFUSED, NO_CREATION));
		}
		byte[] description = new byte[length];
		request.get(0, description);
		OptionalLong creation = this.registry.register(name, nodePort, description);
		if (creation.isEmpty()) {
			logger.debug("Refused to register '%s': the name is in use or the registry is full".formatted(name));
			return EpmdResponse.thenClose(alive2Response(highestVersion, EpmdProtocol.REFUSED, NO_CREATION));
		}
		boolean hiddenJvm = request.get(2) == EpmdProtocol.HIDDEN_NODE
				&& unsigned(request, 6) == EpmdNode.DISTRIBUTION_VERSION;
		if (!hiddenJvm && !EpmdProtocol.JVM_NODE
			.equals(EpmdProtocol.decode(request.slice(length - extraLength, extraLength)))) {
			this.registry.foreign().registered(name);
		}
		return new EpmdResponse(alive2Response(highestVersion, EpmdProtocol.OK, creation.getAsLong()), name);
	}

	private static ByteBuffer alive2Response(int highestVersion, byte result, long creation) {
		if (highestVersion >= EpmdProtocol.FIRST_VERSION_WITH_BIG_CREATION) {
			return ByteBuffer.allocate(6).put(EpmdProtocol.ALIVE2_X_RESP).put(result).putInt((int) creation).flip();
		}
		// Older nodes support only a non-zero two-bit creation
		long oldCreation = (result == EpmdProtocol.OK) ? creation % 3 + 1 : creation;
		return ByteBuffer.allocate(4).put(EpmdProtocol.ALIVE2_RESP).put(result).putShort((short) oldCreation).flip();
	}

	private @Nullable EpmdResponse lookUp(ByteBuffer request) {
		// Some clients end the name with a NUL
		if (request.hasRemaining() && request.get(request.limit() - 1) == 0) {
			request.limit(request.limit() - 1);
		}
		String name = EpmdProtocol.decode(request);
		if (name == null || !EpmdProtocol.canBeLookedUp(name)) {
			return null;
		}
		byte[] description = this.registry.describe(name);
		if (description == null) {
			return EpmdResponse
				.thenClose(ByteBuffer.allocate(2).put(EpmdProtocol.PORT2_RESP).put(EpmdProtocol.REFUSED).flip());
		}
		return EpmdResponse.thenClose(ByteBuffer.allocate(2 + description.length)
			.put(EpmdProtocol.PORT2_RESP)
			.put(EpmdProtocol.OK)
			.put(description)
			.flip());
	}

	private static int unsigned(ByteBuffer bytes, int index) {
		return Short.toUnsignedInt(bytes.getShort(index));
	}

}
