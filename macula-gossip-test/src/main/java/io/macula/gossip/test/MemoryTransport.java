package io.macula.gossip.test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;

import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.transport.Transport;

import org.springframework.scheduling.TaskScheduler;

/**
 * The {@link Transport} that connects services to a {@link GossipTestNetwork}.
 * Thread-safe.
 */
final class MemoryTransport implements Transport {

	private final GossipTestNetwork network;

	private final Activity activity;

	private final MemoryTime time;

	MemoryTransport(GossipTestNetwork network, Activity activity, MemoryTime time) {
		this.network = network;
		this.activity = activity;
		this.time = time;
	}

	@Override
	public AnnouncementChannel openChannel(InetSocketAddress group, int ttl, List<String> interfaces,
			AnnouncementFormat format) {
		return this.network.open(group, format);
	}

	@Override
	public LinkLayer createLinks(DistributionSettings settings, DistributionListener listener) {
		return new MemoryLinks(this.network.table(), settings, listener, this.activity.counting(settings.handlers()));
	}

	@Override
	public boolean requiresChallenge() {
		return false;
	}

	/**
	 * Resolve a host without DNS: every host name resolves to the loopback address, and
	 * an IP literal to itself.
	 */
	@Override
	public InetAddress[] lookUp(String host) {
		InetAddress address = IpLiteral.parse(host);
		return new InetAddress[] { (address != null) ? address : GossipTestNetwork.LOOPBACK };
	}

	@Override
	public long nanoTime() {
		return this.time.nanoTime();
	}

	@Override
	public TaskScheduler scheduler(TaskScheduler configured) {
		return this.time;
	}

	@Override
	public Executor tracked(Executor executor) {
		return this.activity.counting(executor);
	}

	@Override
	public Duration peerTimeout() {
		return Duration.ZERO;
	}

}
