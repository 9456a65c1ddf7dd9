package io.macula.gossip.distribution.epmd;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Lists the names that are registered with an EPMD ({@code NAMES_REQ}), as
 * {@code epmd -names} does.
 */
final class EpmdNames {

	private static final byte[] REQUEST = { 0, 1, EpmdProtocol.NAMES_REQ };

	private EpmdNames() {
	}

	/**
	 * Return the names that are registered with the EPMD on 127.0.0.1.
	 * @param port the TCP port on which EPMD listens
	 * @return a map from node name to port, in the order in which EPMD listed the names
	 * @throws IOException if no EPMD responds
	 */
	static Map<String, Integer> at(int port) throws IOException {
		return at("127.0.0.1", port);
	}

	static Map<String, Integer> at(String host, int port) throws IOException {
		try (Socket socket = new Socket()) {
			socket.setSoTimeout(5_000);
			socket.connect(new InetSocketAddress(host, port), 5_000);
			socket.getOutputStream().write(REQUEST);
			byte[] response = socket.getInputStream().readAllBytes();
			if (response.length < 4) {
				throw new EOFException();
			}
			Map<String, Integer> names = new LinkedHashMap<>();
			new String(response, 4, response.length - 4, StandardCharsets.UTF_8).lines().forEach((line) -> {
				int end = line.lastIndexOf(" at port ");
				names.put(line.substring("name ".length(), end), Integer.valueOf(line.substring(end + 9)));
			});
			return names;
		}
	}

}
