package io.macula.gossip.service.linking;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.IntStream;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.peers.MemberAddress;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PeerList}.
 */
class PeerListTests {

	@Test
	void peerListShouldSurviveARoundTrip() {
		PeerList list = new PeerList(IpLiteral.parse("fd00::1"), 31000, List.of(member(1), member(2)));
		assertThat(PeerList.read(list.toTerm(), 10)).isEqualTo(list);
		assertThat(PeerList.read(list.toTerm(), 1).members()).containsExactly(member(1));
	}

	@Test
	void listOfThousandsOfMembersShouldFitInOneMessage() {
		PeerList list = new PeerList(null, 1, IntStream.range(0, 4096).mapToObj(PeerListTests::member).toList());
		assertThat(TermEncoder.encode(list.toTerm()).length).isBetween(32 * 1024, 60 * 1024);
	}

	@Test
	void whenMembersAreInvalidShouldSkipThem() {
		Term list = TupleTerm.of(AtomTerm.of("peers"), AtomTerm.UNDEFINED, IntegerTerm.of(1),
				ListTerm.of(AtomTerm.TRUE, entry("no name", 1, 10, 0, 0, 1), entry("a@b", 0, 10, 0, 0, 1),
						entry("a@b", 1, 10, 0), entry("a@b", 1, 230, 1, 1, 251), entry("ok@b", 1, 10, 0, 0, 1)));
		assertThat(PeerList.read(list, 10).members()).extracting(MemberAddress::node)
			.containsExactly(NodeName.of("ok@b"));
		assertThat(PeerList.read(AtomTerm.TRUE, 10)).isNull();
	}

	private static Term entry(String name, int port, int... address) {
		byte[] bytes = new byte[address.length];
		IntStream.range(0, bytes.length).forEach((i) -> bytes[i] = (byte) address[i]);
		return TupleTerm.of(BinaryTerm.ofUtf8(name), BinaryTerm.of(bytes), IntegerTerm.of(port), IntegerTerm.of(0));
	}

	private static MemberAddress member(int number) {
		return new MemberAddress(NodeName.of("orders-" + number + "@10.0.0.7"),
				new InetSocketAddress("10.0.0.7", 45892), 50000);
	}

}
