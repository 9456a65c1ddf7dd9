package io.macula.gossip.distribution.link;

import java.io.Closeable;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Cookies;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.frame.ByteBudget;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.node.TestNode;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.net.ListeningScope;

/**
 * Creates {@link Link} instances that use in-memory streams instead of a socket.
 */
public final class SilentLink {

	private SilentLink() {
	}

	/**
	 * Create a link that receives nothing and discards everything that is sent.
	 * @param peer the name of the remote node
	 * @param closer the callback that closes the link's connection
	 * @param closed the callback that receives the closed link and the reason for closing
	 * it
	 * @return the link
	 */
	public static Link create(NodeName peer, Closeable closer, BiConsumer<Link, String> closed) {
		return create(peer, InputStream.nullInputStream(), closer, closed);
	}

	static Link create(NodeName peer, InputStream input, Closeable closer, BiConsumer<Link, String> closed) {
		return create(peer, input, OutputStream.nullOutputStream(), closer, (frame) -> {
		}, closed);
	}

	static Link create(NodeName peer, InputStream input, OutputStream output, Closeable closer,
			Consumer<ByteBuffer> received, BiConsumer<Link, String> closed) {
		Connection connection = new Connection(input, output, 2, InetAddress.getLoopbackAddress(), (millis) -> {
		}, closer);
		DistributionSettings settings = new DistributionSettings(NodeName.of("m@host"),
				new Cookies(List.of(TestNode.COOKIE), List.of()), new LinkSettings(), DistributionLimits.defaults(),
				Runnable::run, false, ListeningScope.everywhere(), null, LinkEncryption.NONE);
		return new Link(new HandshakeNode(peer, 0, 1, null), TestNode.COOKIE, connection, settings, new LinkReceiver() {

			@Override
			public LinkMemory memory() {
				return LinkMemory.of(DistributionLimits.defaults());
			}

			@Override
			public void received(Link link, ByteBuffer frame, ByteBudget.Reservation reservation) {
				received.accept(frame);
			}

			@Override
			public void dropped(Link link, ByteBuffer beginning, String reason) {
			}

			@Override
			public void closed(Link link, String reason) {
				closed.accept(link, reason);
			}

		});
	}

}
