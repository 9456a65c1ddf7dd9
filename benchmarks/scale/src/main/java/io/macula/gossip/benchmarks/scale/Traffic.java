package io.macula.gossip.benchmarks.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What the kernel has counted in this network.
 *
 * @param connects how many TCP connections were begun, those to EPMD as well
 * @param sent how many datagrams were sent
 * @param lost how often one found the buffer of a socket full; one to a group goes to
 * many
 */
record Traffic(long connects, long sent, long lost) {

	static Traffic untilNow() throws IOException {
		List<String> lines = Files.readAllLines(Path.of("/proc/net/snmp"));
		return new Traffic(counter(lines, "Tcp:", "ActiveOpens"), counter(lines, "Udp:", "OutDatagrams"),
				counter(lines, "Udp:", "RcvbufErrors"));
	}

	Traffic since(Traffic before) {
		return new Traffic(this.connects - before.connects, this.sent - before.sent, this.lost - before.lost);
	}

	private static long counter(List<String> lines, String protocol, String name) {
		List<String> table = lines.stream().filter((line) -> line.startsWith(protocol)).toList();
		int column = List.of(table.get(0).split(" ")).indexOf(name);
		return Long.parseLong(table.get(1).split(" ")[column]);
	}

}
