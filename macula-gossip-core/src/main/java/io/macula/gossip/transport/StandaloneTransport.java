package io.macula.gossip.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.node.DistributionNode;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.multicast.GroupChannel;
import io.macula.gossip.multicast.NetworkState;

/**
 * The transport of a cluster of one. It opens no socket and looks up no name.
 */
enum StandaloneTransport implements Transport {

	INSTANCE;

	@Override
	public AnnouncementChannel openChannel(InetSocketAddress group, int ttl, List<String> interfaces,
			AnnouncementFormat format) {
		return new ClosedChannel();
	}

	@Override
	public LinkLayer createLinks(DistributionSettings settings, DistributionListener listener) {
		return DistributionNode.localOnly(settings, listener);
	}

	@Override
	public boolean requiresChallenge() {
		return false;
	}

	@Override
	public InetAddress[] lookUp(String host) throws UnknownHostException {
		throw new UnknownHostException("A standalone node does not look up " + host);
	}

	/**
	 * A channel without interfaces.
	 */
	private static final class ClosedChannel implements AnnouncementChannel {

		@Override
		public NetworkState poll() {
			return new NetworkState(List.of(), List.of(), List.of(), true);
		}

		@Override
		public void activate() {
		}

		@Override
		public List<Sender> interfaces() {
			return List.of();
		}

		@Override
		public void send(InetSocketAddress destination, byte[] datagram) throws IOException {
			throw new ClosedChannelException();
		}

		@Override
		public void reply(InetSocketAddress source, byte[] datagram) throws IOException {
			throw new ClosedChannelException();
		}

		@Override
		public IOException receive(ByteBuffer buffer, Duration timeout, GroupChannel.Handler handler)
				throws IOException {
			throw new ClosedChannelException();
		}

		@Override
		public void wakeUp() {
		}

		@Override
		public boolean isSelected(InetAddress address) {
			return false;
		}

		@Override
		public void close() {
		}

	}

}
