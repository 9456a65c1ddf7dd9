package io.macula.gossip.distribution.link;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.net.QuietClose;
import org.jspecify.annotations.Nullable;

/**
 * A link from a node to itself, over a pipe, so that local messages have the same
 * conversion, limits, threads and errors as remote ones. It is opened on first use, and
 * is no part of the membership. Thread-safe.
 */
public final class LocalLink {

	private final DistributionSettings settings;

	private final HandshakeNode self;

	private final LinkReceiver receiver;

	private final Executor writers;

	private @Nullable Link link;

	private boolean closed;

	public LocalLink(DistributionSettings settings, HandshakeNode self, LinkReceiver receiver, Executor writers) {
		this.settings = settings;
		this.self = self;
		this.receiver = receiver;
		this.writers = writers;
	}

	/**
	 * Return the link, or {@code null} once the node has closed.
	 * @throws UncheckedIOException if the system cannot create a pipe
	 */
	public synchronized @Nullable Link open() {
		if (!this.closed && (this.link == null || !this.link.isOpen())) {
			this.link = new Link(this.self, this.settings.cookies().accepted().get(0), connection(), this.settings,
					this.receiver);
			this.link.start(this.settings.threads(), this.writers);
		}
		return this.link;
	}

	/**
	 * Return the link, if it is in use.
	 */
	public synchronized Stream<Link> stream() {
		return Stream.ofNullable(this.link);
	}

	private static Connection connection() {
		try {
			Pipe pipe = Pipe.open();
			return new Connection(Channels.newInputStream(pipe.source()), Channels.newOutputStream(pipe.sink()),
					Short.BYTES, InetAddress.getLoopbackAddress(), (millis) -> {
					}, () -> {
						QuietClose.close(pipe.sink());
						QuietClose.close(pipe.source());
					});
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Failed to open a pipe for messages to the local node", ex);
		}
	}

	public synchronized void close(String reason) {
		this.closed = true;
		stream().forEach((open) -> open.close(reason));
		this.link = null;
	}

}
