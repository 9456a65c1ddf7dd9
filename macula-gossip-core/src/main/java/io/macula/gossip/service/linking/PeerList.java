package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.service.peers.MemberAddress;
import org.jspecify.annotations.Nullable;

/**
 * The message of the peer exchange:
 * <code>{peers, Host, Port, [{Node, Address, Port, SourcePort}]}</code>. Addresses are
 * binaries of 4 or 16 bytes.
 *
 * @param host the sender's advertised address, or {@code null} (the atom
 * {@code undefined}) if it is where its datagrams come from
 * @param port the sender's UDP port
 * @param members the members that are up at the sender
 */
record PeerList(@Nullable InetAddress host, int port, List<MemberAddress> members) {

	/**
	 * Every node accepts a message of 64 KB. This fits about 700 usual members.
	 */
	private static final int MAX_BYTES = 56 * 1024;

	private static final int BYTES_BESIDE_NAME = 40;

	private static final AtomTerm TAG = AtomTerm.of("peers");

	Term toTerm() {
		List<Term> entries = new ArrayList<>();
		int bytes = 0;
		for (MemberAddress member : this.members) {
			BinaryTerm name = BinaryTerm.ofUtf8(member.node().value());
			bytes += name.length() + BYTES_BESIDE_NAME;
			if (bytes > MAX_BYTES) {
				break;
			}
			entries.add(TupleTerm.of(name, BinaryTerm.of(member.address().getAddress().getAddress()),
					IntegerTerm.of(member.address().getPort()), IntegerTerm.of(member.sourcePort())));
		}
		return TupleTerm.of(TAG, (this.host != null) ? BinaryTerm.of(this.host.getAddress()) : AtomTerm.UNDEFINED,
				IntegerTerm.of(this.port), ListTerm.of(entries));
	}

	/**
	 * Read a message, skipping invalid members.
	 * @return the list, or {@code null} if the term is not a peer list
	 */
	static @Nullable PeerList read(Term term, int maxMembers) {
		if (!(term instanceof TupleTerm tuple) || tuple.size() < 4 || !TAG.equals(tuple.get(0))
				|| port(tuple.get(2)) == 0 || !(tuple.get(3) instanceof ListTerm list)) {
			return null;
		}
		List<MemberAddress> members = list.elements()
			.stream()
			.limit(maxMembers)
			.flatMap((entry) -> Stream.ofNullable(member(entry)))
			.toList();
		return new PeerList(address(tuple.get(1)), port(tuple.get(2)), members);
	}

	private static @Nullable MemberAddress member(Term term) {
		if (!(term instanceof TupleTerm entry) || entry.size() < 4 || !(entry.get(0) instanceof BinaryTerm binary)) {
			return null;
		}
		String name = binary.utf8();
		InetAddress address = address(entry.get(1));
		int port = port(entry.get(2));
		return (name != null && NodeName.isValid(name) && address != null && port != 0)
				? new MemberAddress(NodeName.of(name), new InetSocketAddress(address, port), port(entry.get(3))) : null;
	}

	private static @Nullable InetAddress address(Term term) {
		try {
			InetAddress address = (term instanceof BinaryTerm binary) ? InetAddress.getByAddress(binary.bytes()) : null;
			return (address != null && !address.isMulticastAddress() && !address.isAnyLocalAddress()) ? address : null;
		}
		catch (UnknownHostException ex) {
			// It has neither 4 nor 16 bytes
			return null;
		}
	}

	private static int port(Term term) {
		return (term instanceof IntegerTerm port && port.isLong() && port.longValue() > 0 && port.longValue() <= 65535)
				? (int) port.longValue() : 0;
	}

}
