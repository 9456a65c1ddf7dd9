package io.macula.gossip.distribution.epmd;

import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import io.macula.gossip.distribution.epmd.EpmdException.Reason;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NodePorts}.
 */
@Timeout(30)
class NodePortsTests {

	private static final InetAddress HOST = InetAddress.getLoopbackAddress();

	private static final byte[] A = HexFormat.of().parseHex("7700" + "10e1" + "4d0000060006" + "000161" + "0000");

	private static final byte[] UNKNOWN = { EpmdProtocol.PORT2_RESP, EpmdProtocol.REFUSED };

	@Test
	void lookUpsOnTheSameHostShouldUseTheCachedNameList() throws Exception {
		try (ScriptedPeer epmd = answering(A, names("name a at port 4321", "name b at port 4322", "name c at port 1"),
				UNKNOWN)) {
			NodePorts ports = ports(epmd);
			long since = System.nanoTime();
			assertThat(ports.find(HOST, "a", since, () -> false)).isEqualTo(4321);
			assertThat(ports.find(HOST, "b", since, () -> false)).isEqualTo(4322);
			assertThat(ports.find(HOST, "c", since, () -> false)).isEqualTo(1);
			assertThatExceptionOfType(EpmdException.class).isThrownBy(() -> ports.find(HOST, "d", since, () -> false))
				.withMessageContainingAll("127.0.0.1", "port " + epmd.port(), "no node named 'd'");
			assertThat(requests(epmd, 3)).containsExactly("7a61", "6e", "7a64");
		}
	}

	@Test
	void whenCachedNameListIsOutdatedShouldQueryEpmdAgain() throws Exception {
		byte[] names = names("name a at port 1", "name b at port 2");
		try (ScriptedPeer epmd = answering(A, names, A)) {
			NodePorts ports = ports(epmd);
			long since = System.nanoTime();
			ports.find(HOST, "a", since, () -> false);
			ports.find(HOST, "b", since, () -> false);
			assertThat(ports.find(HOST, "a", System.nanoTime(), () -> false)).isEqualTo(4321);
			assertThat(requests(epmd, 3)).containsExactly("7a61", "6e", "7a61");
		}
	}

	@Test
	void whenEpmdReturnsNoNameListShouldLookUpEachNode() throws Exception {
		try (ScriptedPeer epmd = answering(A, new byte[0], A, A)) {
			NodePorts ports = ports(epmd);
			long since = System.nanoTime();
			for (int i = 0; i < 3; i++) {
				assertThat(ports.find(HOST, "a", since, () -> false)).isEqualTo(4321);
			}
			assertThat(requests(epmd, 4)).containsExactly("7a61", "6e", "7a61", "7a61");
		}
	}

	@Test
	void whenNameListIsMalformedOrEndlessShouldKeepOnlyValidEntries() throws Exception {
		byte[] lines = "name x at port 70000\nname  at port 7\nname y at port -1\nat port\n\nname a at port 12\nname b at port 13 "
			.getBytes(StandardCharsets.UTF_8);
		try (ScriptedPeer epmd = new ScriptedPeer((socket) -> {
			OutputStream output = socket.getOutputStream();
			output.write(new byte[4]);
			output.write(lines);
			while (true) {
				output.write(new byte[8192]);
			}
		})) {
			EpmdClient client = new EpmdClient("127.0.0.1", epmd.port(), Duration.ofSeconds(5), Duration.ofSeconds(5));
			assertThat(client.names()).hasToString("{a=12}");
		}
	}

	@Test
	@Requires(LoopbackAliases.class)
	void whenHostCacheIsFullShouldEvictOldestHost() throws Exception {
		try (ScriptedPeer epmd = answering(A, A)) {
			NodePorts ports = ports(epmd);
			long since = System.nanoTime();
			ports.find(HOST, "a", since, () -> false);
			for (int i = 2; i < 2 + NodePorts.MAX_HOSTS; i++) {
				InetAddress other = InetAddress.getByAddress(new byte[] { 127, 0, 0, (byte) i });
				assertThatExceptionOfType(EpmdException.class)
					.isThrownBy(() -> ports.find(other, "a", since, () -> false));
			}
			ports.find(HOST, "a", since, () -> false);
			assertThat(requests(epmd, 2)).as("EPMD is queried again after its host was evicted from the cache")
				.containsExactly("7a61", "7a61");
		}
	}

	@Test
	void findShouldNotQueryEpmdWhenTheCallerNoLongerNeedsThePort() throws Exception {
		try (ScriptedPeer epmd = answering(A)) {
			NodePorts ports = ports(epmd);
			long since = System.nanoTime();
			ports.find(HOST, "a", since, () -> false);
			assertThatExceptionOfType(EpmdException.class).isThrownBy(() -> ports.find(HOST, "b", since, () -> true));
			assertThat(requests(epmd, 1)).containsExactly("7a61");
		}
	}

	@Test
	void whenEpmdIsUnreachableShouldNotCacheFailure() throws Exception {
		ScriptedPeer gone = answering();
		gone.close();
		NodePorts ports = ports(gone);
		long since = System.nanoTime();
		for (int i = 0; i < 3; i++) {
			assertThatExceptionOfType(EpmdException.class).isThrownBy(() -> ports.find(HOST, "a", since, () -> false))
				.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.UNREACHABLE));
		}
		try (ScriptedPeer epmd = new ScriptedPeer(gone.port(), (socket) -> socket.getOutputStream().write(A))) {
			assertThat(ports.find(HOST, "a", since, () -> false)).isEqualTo(4321);
			assertThat(requests(epmd, 1)).containsExactly("7a61");
		}
	}

	@Test
	void shouldNotRepeatANameListRequestThatTimedOut() throws Exception {
		try (ScriptedPeer epmd = new ScriptedPeer((socket) -> {
		})) {
			NodePorts ports = ports(epmd);
			long since = System.nanoTime();
			for (int i = 0; i < 20; i++) {
				assertThatExceptionOfType(EpmdException.class)
					.isThrownBy(() -> ports.find(HOST, "a", since, () -> false))
					.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.TIMED_OUT));
			}
			assertThat(requests(epmd, 2)).containsExactly("7a61", "6e");
		}
	}

	private static NodePorts ports(ScriptedPeer epmd) {
		return new NodePorts(new EpmdSettings(epmd.port(), false, List.of(), ListeningScope.everywhere(),
				EpmdLimits.defaults(), Duration.ofSeconds(5), Duration.ofSeconds(1)));
	}

	private static byte[] names(String... lines) {
		return ("\0\0\0\1" + String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
	}

	private static ScriptedPeer answering(byte[]... responses) throws Exception {
		List<byte[]> left = new ArrayList<>(List.of(responses));
		return new ScriptedPeer((socket) -> {
			try (Socket closed = socket) {
				closed.getOutputStream().write(left.remove(0));
			}
		});
	}

	/**
	 * Return the requests that the mock EPMD has received, and assert that it received
	 * exactly the given number.
	 */
	private static List<String> requests(ScriptedPeer epmd, int number) throws Exception {
		List<String> requests = new ArrayList<>();
		for (int i = 0; i < number; i++) {
			requests.add(epmd.nextRequest());
		}
		assertThat(epmd.hasRequest()).isFalse();
		return requests;
	}

}
