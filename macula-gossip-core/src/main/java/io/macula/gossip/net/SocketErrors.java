package io.macula.gossip.net;

import java.io.IOException;
import java.net.NoRouteToHostException;
import java.util.Objects;

/**
 * Describes socket errors for logs and diagnostics.
 */
public final class SocketErrors {

	private static final String LOCAL_NETWORK_PERMISSION = " (on macOS 15 and later, allow the terminal or IDE that starts this application in System Settings > Privacy & Security > Local Network, then restart it)";

	private SocketErrors() {
	}

	/**
	 * Describe an error, with the fix if this operating system has a typical cause for
	 * it.
	 * @param error the error
	 * @return the description, without a final full stop
	 */
	public static String describe(IOException error) {
		return describe(error, System.getProperty("os.name", ""));
	}

	/**
	 * Describe the failure to send a datagram. Linux reports one that its firewall drops
	 * with {@code EPERM}, for which Java has no exception type.
	 * @param error the error
	 * @param port the destination port
	 * @return the description, without a final full stop
	 */
	public static String describeSend(IOException error, int port) {
		String description = describe(error);
		return description.contains("Operation not permitted") ? description
				+ " (likely cause: this machine's firewall drops it; allow outgoing UDP to port " + port + ")"
				: description;
	}

	static String describe(IOException error, String operatingSystem) {
		String message = Objects.requireNonNullElse(error.getMessage(), error.getClass().getSimpleName());
		boolean noRoute = error instanceof NoRouteToHostException || message.contains("No route to host");
		return (noRoute && operatingSystem.startsWith("Mac")) ? message + LOCAL_NETWORK_PERMISSION : message;
	}

}
