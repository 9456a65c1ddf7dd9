package io.macula.gossip.net;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ThisMachine}.
 */
class ThisMachineTests {

	@ParameterizedTest
	@CsvSource({ "127.0.0.1, true", "::1, true", "LocalHost, true", "203.0.113.77, false", "my-app.invalid, false" })
	void onlyLocalAddressesAndNamesShouldCountAsThisMachine(String host, boolean expected) {
		assertThat(ThisMachine.isHost(host)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "lo, true", "lo0, true", "127.0.0.1, true", "127.0.0.0/8, true", "::1/128, true", "127.0.0.1/0, false",
			"::1/8, false", "10.0.0.0/8, false", "10.0.0.1, false", "eth0, false" })
	void entryShouldCountAsLoopbackOnlyIfItCanSelectNothingElse(String entry, boolean expected) {
		assertThat(ThisMachine.isLoopback(entry)).isEqualTo(expected);
	}

}
