package io.macula.gossip.multicast;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link InterfaceChannels}.
 */
class InterfaceChannelsTests {

	private static final InterfaceBindings NO_INTERFACES = new InterfaceBindings(List.of(), List.of("it has gone"));

	private final Group group = new Group(IpLiteral.parse("230.1.1.251"), Loopback.freePort(), 0);

	private final InterfaceBinding loopback = loopback("test");

	private final List<Long> attempts = new ArrayList<>();

	private final RecentLocalAddresses recentAddresses = new RecentLocalAddresses(() -> this.now);

	private final InterfaceChannels channels = new InterfaceChannels(this::open, this.recentAddresses);

	private long now;

	private boolean broken;

	@AfterEach
	void close() {
		this.channels.close();
	}

	@Test
	void whenInterfaceIsUnchangedShouldKeepItsSocketsOpen() {
		prepareAndActivate(this.loopback);
		InterfaceChannel channel = this.channels.inUse().get(0);
		assertThat(prepareAndActivate(loopback("another reason")).interfaces()).containsExactly(this.loopback);
		assertThat(this.channels.inUse()).containsExactly(channel);
		assertThat(this.channels.origin(channel.localAddress())).isEqualTo(new Origin(true, this.loopback));
		assertThat(this.recentAddresses.contains(channel.localAddress())).isFalse();
	}

	@Test
	void whenInterfaceDisappearsAndReturnsShouldReopenItsSockets() {
		prepareAndActivate(this.loopback);
		InterfaceChannel before = this.channels.inUse().get(0);
		assertThat(this.channels.prepare(NO_INTERFACES, this.now)).isEqualTo(NO_INTERFACES);
		assertThat(this.channels.inUse()).as("a removed interface is taken out of use immediately").isEmpty();
		assertThatExceptionOfType(ClosedChannelException.class).isThrownBy(() -> before.send(new byte[1]));
		assertThat(this.channels.origin(before.localAddress())).isEqualTo(Origin.OTHER);
		assertThat(this.recentAddresses.contains(before.localAddress()))
			.as("a closed socket's address is remembered, so that the node recognises its own late announcements")
			.isTrue();
		assertThat(prepareAndActivate(this.loopback).problems()).isEmpty();
		assertThat(this.channels.inUse()).doesNotContain(before).hasSize(1);
	}

	@Test
	void preparedInterfaceShouldNotBeUsedUntilItIsActivated() {
		InterfaceBindings wanted = new InterfaceBindings(List.of(this.loopback), List.of());
		assertThat(this.channels.prepare(wanted, this.now).interfaces()).containsExactly(this.loopback);
		assertThat(this.channels.inUse()).isEmpty();
		assertThat(this.channels.prepare(wanted, this.now).interfaces()).containsExactly(this.loopback);
		assertThat(this.attempts).as("a second call to prepare() does not reopen the interface's sockets").hasSize(1);
		this.channels.activate();
		assertThat(this.channels.inUse()).hasSize(1);
	}

	@Test
	void whenSocketsCannotBeOpenedShouldReportTheErrorAndRetryWithBackOff() {
		this.broken = true;
		for (int i = 0; i <= 200; i++) {
			this.now = Duration.ofMillis(500 * i).toNanos();
			assertThat(prepareAndActivate(this.loopback).problems()).singleElement()
				.asString()
				.contains("'" + this.loopback.name() + "'", "127.0.0.1", "no luck");
		}
		assertThat(this.attempts).extracting((at) -> Duration.ofNanos(at).toMillis())
			.containsExactly(0L, 500L, 1500L, 3500L, 7500L, 15500L, 31500L, 61500L, 91500L);
		this.broken = false;
		this.now = Duration.ofSeconds(122).toNanos();
		assertThat(prepareAndActivate(this.loopback))
			.isEqualTo(new InterfaceBindings(List.of(this.loopback), List.of()));
	}

	@Test
	void failedInterfaceShouldBeRetriedImmediatelyWhenItReappears() {
		this.broken = true;
		prepareAndActivate(this.loopback);
		this.channels.prepare(NO_INTERFACES, this.now);
		prepareAndActivate(this.loopback);
		assertThat(this.attempts).hasSize(2);
	}

	@Test
	void whenInterfaceIndexHasChangedShouldReportThatTheInterfaceNoLongerExists() {
		InterfaceBinding replaced = new InterfaceBinding(this.loopback.name(), 4711, this.loopback.address(), "test");
		assertThat(prepareAndActivate(replaced).problems()).singleElement().asString().contains("no longer exists");
	}

	@Test
	void whenClosedShouldOpenNoSockets() {
		this.channels.close();
		assertThat(prepareAndActivate(this.loopback).interfaces()).isEmpty();
		assertThat(this.attempts).isEmpty();
	}

	private InterfaceBindings prepareAndActivate(InterfaceBinding binding) {
		InterfaceBindings found = this.channels.prepare(new InterfaceBindings(List.of(binding), List.of()), this.now);
		this.channels.activate();
		return found;
	}

	private InterfaceChannel open(InterfaceBinding binding) throws IOException {
		this.attempts.add(this.now);
		if (this.broken) {
			throw new IOException("no luck");
		}
		return InterfaceChannel.open(this.group, binding);
	}

	private static InterfaceBinding loopback(String reason) {
		try {
			InetAddress address = IpLiteral.parse("127.0.0.1");
			NetworkInterface loopback = NetworkInterface.getByInetAddress(address);
			return new InterfaceBinding(loopback.getName(), loopback.getIndex(), address, reason);
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
