package io.macula.gossip.multicast;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.macula.gossip.net.Backoff;
import io.macula.gossip.net.QuietClose;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Opens and closes the sockets of the selected interfaces as these appear and disappear.
 * A failed open is retried with exponential backoff. Thread-safe.
 */
final class InterfaceChannels implements Closeable {

	private static final Duration INITIAL_BACKOFF = Duration.ofMillis(500);

	private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

	private final Opener opener;

	private final Map<List<Object>, Failure> failures = new HashMap<>();

	private final RecentLocalAddresses recentAddresses;

	private List<InterfaceChannel> open = List.of();

	private volatile List<InterfaceChannel> inUse = List.of();

	private boolean closed;

	/**
	 * Create an empty set.
	 * @param opener opens the sockets of an interface
	 * @param recentAddresses records the source addresses of closed sockets
	 */
	InterfaceChannels(Opener opener, RecentLocalAddresses recentAddresses) {
		this.opener = opener;
		this.recentAddresses = recentAddresses;
	}

	List<InterfaceChannel> inUse() {
		return this.inUse;
	}

	/**
	 * Return the interfaces whose sockets are open, including those not yet in use.
	 */
	synchronized List<InterfaceBinding> bindings() {
		return this.open.stream().map(InterfaceChannel::binding).toList();
	}

	/**
	 * Return the origin of a datagram, considering only the interfaces in use. Runs for
	 * every datagram, so it neither allocates nor blocks.
	 */
	Origin origin(InetSocketAddress source) {
		List<InterfaceChannel> all = this.inUse;
		for (int i = 0; i < all.size(); i++) {
			if (all.get(i).localAddress().equals(source)) {
				return all.get(i).origin();
			}
		}
		return Origin.OTHER;
	}

	/**
	 * Open the sockets of the given interfaces and close all others. New sockets are not
	 * used until {@link #activate()} is called.
	 * @return the interfaces whose sockets are open, and why the others are not
	 */
	synchronized InterfaceBindings prepare(InterfaceBindings wanted, long now) {
		if (this.closed) {
			return new InterfaceBindings(List.of(), List.of());
		}
		List<InterfaceChannel> before = this.open;
		List<InterfaceChannel> after = new ArrayList<>();
		List<String> problems = new ArrayList<>(wanted.problems());
		this.failures.keySet().retainAll(wanted.interfaces().stream().map(InterfaceBinding::socketKey).toList());
		for (InterfaceBinding binding : wanted.interfaces()) {
			InterfaceChannel channel = find(before, binding);
			if (channel == null) {
				channel = tryToOpen(binding, now, problems);
			}
			if (channel != null) {
				after.add(channel);
			}
		}
		this.open = List.copyOf(after);
		// Record the addresses before removing the channels, so that this node's own
		// datagrams are recognized throughout
		before.stream().filter((channel) -> !after.contains(channel)).forEach(this::retire);
		this.inUse = this.inUse.stream().filter(after::contains).toList();
		return new InterfaceBindings(bindings(), problems);
	}

	/**
	 * Start using all interfaces whose sockets are open.
	 * @return their sockets
	 */
	synchronized List<InterfaceChannel> activate() {
		this.inUse = this.open;
		return this.inUse;
	}

	@Override
	public synchronized void close() {
		this.closed = true;
		this.open.forEach(this::retire);
		this.open = List.of();
		this.inUse = List.of();
	}

	private @Nullable InterfaceChannel find(List<InterfaceChannel> channels, InterfaceBinding binding) {
		return channels.stream()
			.filter((channel) -> channel.binding().socketKey().equals(binding.socketKey()))
			.findFirst()
			.orElse(null);
	}

	private @Nullable InterfaceChannel tryToOpen(InterfaceBinding binding, long now, List<String> problems) {
		Failure failure = this.failures.get(binding.socketKey());
		if (failure == null || now - failure.retryAt() >= 0) {
			try {
				InterfaceChannel channel = this.opener.open(binding);
				this.failures.remove(binding.socketKey());
				return channel;
			}
			catch (IOException | RuntimeException ex) {
				Backoff backoff = (failure != null) ? failure.backoff()
						: new Backoff(INITIAL_BACKOFF, MAX_BACKOFF, null);
				failure = new Failure(LogText.messageOf(ex), backoff, now + backoff.nextNanos());
				this.failures.put(binding.socketKey(), failure);
			}
		}
		problems.add("Interface '%s' with %s cannot be used: %s. Retrying.".formatted(binding.name(),
				binding.address().getHostAddress(), failure.cause()));
		return null;
	}

	private void retire(InterfaceChannel channel) {
		this.recentAddresses.add(channel.localAddress());
		QuietClose.close(channel);
	}

	/**
	 * Opens the sockets of an interface.
	 */
	interface Opener {

		InterfaceChannel open(InterfaceBinding binding) throws IOException;

	}

	private record Failure(String cause, Backoff backoff, long retryAt) {

	}

}
