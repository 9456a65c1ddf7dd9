package io.macula.gossip.net;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SocketErrors}.
 */
class SocketErrorsTests {

	@Test
	void noRouteErrorOnMacOsShouldMentionTheLocalNetworkPermission() {
		assertThat(SocketErrors.describe(new NoRouteToHostException("Keine Route"), "Mac OS X"))
			.startsWith("Keine Route")
			.contains("Privacy & Security > Local Network");
		assertThat(SocketErrors.describe(new SocketException("No route to host"), "Mac OS X"))
			.contains("Local Network");
	}

	@Test
	void shouldAddAPermissionHintOnlyForANoRouteErrorOnMacOs() {
		assertThat(SocketErrors.describe(new NoRouteToHostException("No route to host"), "Linux"))
			.isEqualTo("No route to host");
		assertThat(SocketErrors.describe(new ConnectException("Connection refused"), "Mac OS X"))
			.isEqualTo("Connection refused");
	}

	@Test
	void whenErrorHasNoMessageShouldNameItsType() {
		assertThat(SocketErrors.describe(new SocketException(), "Linux")).isEqualTo("SocketException");
	}

}
