package io.macula.gossip.distribution.epmd;

import java.io.EOFException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;

import io.macula.gossip.testing.Ipv6;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Conformance tests for an EPMD, ported from Erlang/OTP's
 * {@code erts/epmd/test/epmd_SUITE.erl}. The KILL and STOP cases are omitted. Each test's
 * comment names the OTP cases that it covers.
 */
@Timeout(120)
abstract class EpmdSuite {

	private static final String REGISTERED = "7900";

	private static final String REFUSED = "7901";

	private final List<RawConnection> connections = new ArrayList<>();

	/**
	 * Return the port of the EPMD under test. That EPMD must have no registered names
	 * when a test begins.
	 */
	abstract int port();

	@AfterEach
	void closeConnections() throws Exception {
		for (RawConnection connection : this.connections) {
			connection.close();
		}
	}

	/**
	 * Covers the OTP cases {@code register_names_1}, {@code register_names_2} and
	 * {@code register_duplicate_name}.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void whenOneOfTwoNodesDisconnectsShouldUnregisterOnlyThatNode(boolean firstLeavesFirst) throws Exception {
		RawConnection first = register("foobar");
		RawConnection second = register("foozap");
		assertThat(register("foobar", "").read(2)).isEqualTo(REFUSED);
		((firstLeavesFirst) ? first : second).close();
		Awaitility.await("only the node that is still connected is registered")
			.until(() -> EpmdNames.at(port())
				.keySet()
				.equals(Collections.singleton((firstLeavesFirst) ? "foozap" : "foobar")));
	}

	/**
	 * Covers the OTP case {@code register_name_ipv6}.
	 */
	@Test
	@Requires(Ipv6.class)
	void whenNodeRegistersOverIpv6ShouldListItOverIpv4AndIpv6() throws Exception {
		try (RawConnection node = new RawConnection("::1", port())) {
			assertThat(node.request(registration("foobar6", "")).read(4)).startsWith(REGISTERED);
			assertThat(EpmdNames.at(port())).containsOnlyKeys("foobar6");
			assertThat(EpmdNames.at("::1", port())).containsOnlyKeys("foobar6");
		}
		Awaitility.await("the IPv6 node is unregistered after it disconnects")
			.until(() -> EpmdNames.at(port()).isEmpty());
	}

	/**
	 * Covers the OTP cases {@code unicode_name} and {@code long_unicode_name}.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1, 200 })
	void lookUpShouldFindNonAsciiName(int length) throws Exception {
		String name = "\ud83d\ude08".repeat(length);
		register(name);
		assertThat(query("7a" + hex(name))).isEqualTo("7700" + "12674800" + "00050005" + lengthPrefixed(name) + "0000");
	}

	/**
	 * Covers the OTP cases {@code name_with_null_inside} and
	 * {@code name_null_terminated}. EPMD may send a refusal or just close the connection.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "foo\0bar", "foobar\0" })
	void whenNameContainsNulByteShouldNotRegisterIt(String name) throws Exception {
		assertThat(register(name, "").readToEnd()).doesNotStartWith(REGISTERED);
		assertThat(EpmdNames.at(port())).isEmpty();
	}

	/**
	 * Covers the OTP cases {@code stupid_names_req} and {@code register_overflow}.
	 */
	@Test
	void shouldRegisterAndListAThousandNamesRepeatedly() throws Exception {
		for (int round = 0; round < 4; round++) {
			List<RawConnection> nodes = new ArrayList<>();
			for (int i = 1; i <= 1000; i++) {
				nodes.add(register("foo" + i));
			}
			assertThat(EpmdNames.at(port())).hasSize(1000).containsEntry("foo1000", 0x1267);
			if (round % 2 == 1) {
				Collections.reverse(nodes);
			}
			for (RawConnection node : nodes) {
				node.close();
			}
			Awaitility.await("all 1000 nodes are unregistered after they disconnect")
				.until(() -> EpmdNames.at(port()).isEmpty());
		}
	}

	/**
	 * Covers the OTP cases {@code zero_length}, {@code too_large},
	 * {@code alive_req_too_small_1} and {@code alive_req_too_small_2}.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "00000000000000000000", "000b7803e84d00000500050000", "00097803e84d0000050005" })
	void whenRequestIsInvalidShouldCloseConnection(String hex) throws Exception {
		assertThat(connect().send(hex).readToEnd()).isEmpty();
	}

	/**
	 * Covers the OTP case {@code too_large}.
	 */
	@Test
	void whenRequestIsTooLargeShouldCloseConnection() throws Exception {
		RawConnection connection = connect();
		try {
			connection.request("7a".repeat(63000));
		}
		catch (SocketException ex) {
			// EPMD closed the connection before the whole request was sent
		}
		assertThat(connection.readToEnd()).isEmpty();
	}

	/**
	 * Covers the OTP case {@code alive_req_too_large}.
	 */
	@Test
	void whenNameIsTooLongShouldRefuseIt() throws Exception {
		assertThat(register("a".repeat(600), "").read(2)).isEqualTo(REFUSED);
	}

	/**
	 * Covers the OTP cases {@code returns_valid_empty_extra} and
	 * {@code returns_valid_populated_extra_with_nulls}.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "", "ABC\0\0" })
	void lookUpShouldReturnTheExtraFieldOfTheRegistration(String extra) throws Exception {
		assertThat(register("foo", extra).read(4)).startsWith(REGISTERED);
		assertThat(query("7a" + hex("foo"))).endsWith(lengthPrefixed("foo") + lengthPrefixed(extra));
		assertThat(query("7a" + hex("foo") + "00")).endsWith(lengthPrefixed("foo") + lengthPrefixed(extra));
	}

	/**
	 * Covers the OTP case {@code buffer_overrun_1}.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 255, 256, 1019, 1020, 1021, 1022, 2048, 10_000, 65_535 })
	void whenExtraFieldIsShorterThanItsDeclaredLengthShouldCloseConnection(int length) throws Exception {
		String request = "78128b4d00000500050005" + hex("gurka") + "%04x".formatted(length);
		assertThat(connect().request(request).readToEnd()).isEmpty();
	}

	/**
	 * Covers the OTP case {@code buffer_overrun_2}. If the request exceeds the maximum
	 * request size, EPMD closes the connection.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1021, 1022, 1023, 1024, 1025, 2000, 2034, 2035, 2040, 10_000 })
	void whenExtraFieldIsTooLongShouldNotRegisterName(int length) throws Exception {
		RawConnection connection = register("gurka", "x".repeat(length));
		try {
			assertThat(connection.read(2)).isEqualTo(REFUSED);
		}
		catch (EOFException | SocketException ex) {
			// EPMD may close the connection instead of sending a refusal
		}
		assertThat(EpmdNames.at(port())).isEmpty();
		assertThat(register("gurka", "x".repeat(1020)).read(4)).startsWith(REGISTERED);
	}

	/**
	 * Each input is a look-up request ({@code PORT2_REQ}) with a node name that OTP's
	 * epmd rejects as invalid. This test has no counterpart in the OTP suite.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "7a", "7a00", "7a666f6f0061", "7a666f6f0000", "7aff" })
	void whenLookUpIsMalformedShouldCloseConnection(String hex) throws Exception {
		register("foo");
		assertThat(query(hex)).isEmpty();
	}

	/**
	 * Covers the OTP case {@code socket_reset_before_alive2_reply_is_written}.
	 */
	@Test
	void whenConnectionIsResetDuringRegistrationShouldUnregisterName() throws Exception {
		for (int i = 0; i < 20; i++) {
			try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
				socket.setSoLinger(true, 0);
				socket.getOutputStream()
					.write(HexFormat.of().parseHex("0011" + "78126748000005000500047465737400" + "00"));
			}
		}
		Awaitility.await("EPMD unregisters the name after the client resets its connection")
			.until(() -> EpmdNames.at(port()).isEmpty());
	}

	private RawConnection register(String name) throws Exception {
		RawConnection connection = register(name, "");
		assertThat(connection.read(4)).startsWith(REGISTERED);
		return connection;
	}

	private RawConnection register(String name, String extra) throws Exception {
		return connect().request(registration(name, extra));
	}

	private static String registration(String name, String extra) {
		return "78" + "12674800" + "00050005" + lengthPrefixed(name) + lengthPrefixed(extra);
	}

	private String query(String request) throws Exception {
		return connect().request(request).readToEnd();
	}

	private RawConnection connect() throws Exception {
		RawConnection connection = new RawConnection(port());
		this.connections.add(connection);
		return connection;
	}

	private static String lengthPrefixed(String text) {
		return "%04x".formatted(EpmdProtocol.encode(text).length) + hex(text);
	}

	private static String hex(String text) {
		return HexFormat.of().formatHex(EpmdProtocol.encode(text));
	}

}
