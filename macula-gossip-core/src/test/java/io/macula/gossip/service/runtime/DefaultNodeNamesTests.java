package io.macula.gossip.service.runtime;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DefaultNodeNames}.
 */
class DefaultNodeNamesTests {

	private static final Path UNKNOWN_PID_NAMESPACE = Path.of("no-such-file");

	private final DefaultNodeNames names = new DefaultNodeNames();

	@Test
	void nameShouldContainApplicationNameProcessIdAndAddress() throws Exception {
		assertThat(acquire("orders", "192.168.1.17")).hasToString("orders-4711@192.168.1.17");
	}

	@Test
	void containersOnTheHostNetworkShouldGetDifferentNamesWhenTheirPidIsOne() {
		assertThat(DefaultNodeNames.base("orders", 1)).matches("orders-[0-9a-f]{5}")
			.isNotEqualTo(DefaultNodeNames.base("orders", 1));
	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows allows no colon in the target of a symbolic link")
	void containersOnTheHostNetworkShouldGetDifferentNamesWhenTheyHaveTheSamePid(@TempDir Path directory)
			throws Exception {
		Path container = Files.createSymbolicLink(directory.resolve("container"), Path.of("pid:[4026532281]"));
		Path machine = Files.createSymbolicLink(directory.resolve("machine"), Path.of("pid:[4026531836]"));
		assertThat(DefaultNodeNames.base("orders", 7, container)).matches("orders-[0-9a-f]{5}")
			.isNotEqualTo(DefaultNodeNames.base("orders", 7, container));
		assertThat(DefaultNodeNames.base("orders", 7, machine)).isEqualTo("orders-7");
		assertThat(DefaultNodeNames.base("orders", 7, directory.resolve("none"))).isEqualTo("orders-7");
	}

	@Test
	void whenTwoNodesShareAProcessShouldGiveThemDifferentNames() throws Exception {
		NodeName first = acquire("orders", "10.0.0.1");
		assertThat(acquire("orders", "10.0.0.1")).hasToString("orders-4711-2@10.0.0.1");
		assertThat(acquire("orders", "10.1.0.1")).hasToString("orders-4711-3@10.1.0.1");
		this.names.release(first);
		assertThat(acquire("orders", "10.0.0.1")).isEqualTo(first);
	}

	@Test
	void invalidCharactersInTheApplicationNameShouldBeReplacedWithHyphens() throws Exception {
		assertThat(acquire("my app|of @all\nthings: \u0141", "10.0.0.1"))
			.hasToString("my-app-of-all-things--4711@10.0.0.1");
	}

	@Test
	void whenApplicationNameIsTooLongShouldTruncateIt() throws Exception {
		NodeName name = acquire("a".repeat(300), "10.0.0.1");
		assertThat(name.value().codePointCount(0, name.value().length())).isLessThanOrEqualTo(NodeName.MAX_LENGTH);
		assertThat(name.value()).endsWith("-4711@10.0.0.1");
	}

	@Test
	void nameShouldOmitTheScopeOfAnIpv6Address() throws Exception {
		InetAddress scoped = Inet6Address.getByAddress(null, InetAddress.getByName("fe80::1").getAddress(), 3);
		assertThat(this.names.acquire("a", scoped).host()).isEqualTo("fe80:0:0:0:0:0:0:1");
	}

	private NodeName acquire(String application, String address) throws UnknownHostException {
		return this.names.acquire(DefaultNodeNames.base(application, 4711, UNKNOWN_PID_NAMESPACE),
				InetAddress.getByName(address));
	}

}
