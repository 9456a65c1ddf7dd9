package io.macula.gossip.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.multicast.GroupChannel;
import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.multicast.InterfaceBinding;
import io.macula.gossip.multicast.NetworkState;
import io.macula.gossip.multicast.Origin;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory announcement channel of one service, and its only network interface.
 * Thread-safe.
 */
final class MemoryChannel implements AnnouncementChannel, AnnouncementChannel.Sender {

	private final GossipTestNetwork network;

	private final InetSocketAddress group;

	private final AnnouncementFormat format;

	private final InetSocketAddress source;

	private final InterfaceBinding binding;

	private final Origin own;

	private List<Datagram> waiting = new ArrayList<>();

	private boolean receiving;

	private boolean woken;

	private boolean closed;

	MemoryChannel(GossipTestNetwork network, InetSocketAddress group, AnnouncementFormat format,
			InetSocketAddress source) {
		this.network = network;
		this.group = group;
		this.format = format;
		this.source = source;
		this.binding = new InterfaceBinding("memory", 1, source.getAddress(), "in-memory test network");
		this.own = new Origin(true, this.binding);
	}

	InetSocketAddress group() {
		return this.group;
	}

	InetSocketAddress source() {
		return this.source;
	}

	@Override
	public NetworkState poll() {
		return new NetworkState(List.of(this.binding), List.of(this.source.getAddress()), List.of(), true);
	}

	@Override
	public void activate() {
		// Nothing is sent before the service runs
	}

	@Override
	public List<MemoryChannel> interfaces() {
		return List.of(this);
	}

	@Override
	public InterfaceBinding binding() {
		return this.binding;
	}

	@Override
	public void send(byte[] datagram) {
		send(this.group, datagram);
	}

	@Override
	public void send(InetSocketAddress destination, byte[] datagram) {
		this.network.deliver(this, destination, datagram);
	}

	@Override
	public void reply(InetSocketAddress source, byte[] datagram) {
		send(source, datagram);
	}

	/**
	 * Queue an announcement from a simulated node, encoded with this service's format and
	 * secret.
	 */
	void announce(NodeName node, InetAddress address) {
		enqueue(new Datagram(this.format.announcement(node), new InetSocketAddress(address, this.source.getPort()),
				Arrival.GROUP, Origin.OTHER));
	}

	/**
	 * Queue a leave message from a simulated node, if the format has one.
	 */
	void announceLeave(NodeName node, InetAddress address) {
		byte[] leaveMessage = this.format.leave(node, System.currentTimeMillis());
		if (leaveMessage != null) {
			enqueue(new Datagram(leaveMessage, new InetSocketAddress(address, this.source.getPort()), Arrival.GROUP,
					Origin.OTHER));
		}
	}

	/**
	 * Queue a datagram sent by a service.
	 */
	void enqueue(byte[] datagram, MemoryChannel from, Arrival arrival) {
		enqueue(new Datagram(datagram, from.source, arrival, (from == this) ? this.own : Origin.OTHER));
	}

	@Override
	public @Nullable IOException receive(ByteBuffer buffer, Duration timeout, GroupChannel.Handler handler)
			throws IOException {
		List<Datagram> taken;
		synchronized (this) {
			this.receiving = true;
			notifyAll();
			try {
				while (this.waiting.isEmpty() && !this.woken && !this.closed) {
					wait();
				}
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				this.closed = true;
			}
			this.receiving = false;
			if (this.closed) {
				notifyAll();
				throw new ClosedChannelException();
			}
			this.woken = false;
			taken = this.waiting;
			this.waiting = new ArrayList<>();
		}
		for (Datagram each : taken) {
			buffer.clear().put(each.bytes());
			handler.received(buffer, each.source(), each.arrival(), each.origin());
		}
		return null;
	}

	@Override
	public boolean isSelected(InetAddress address) {
		return true;
	}

	@Override
	public synchronized void wakeUp() {
		this.woken = true;
		notifyAll();
	}

	/**
	 * Wait until the service has processed all queued datagrams and is waiting for more.
	 * @param deadline when to give up, by {@link System#nanoTime()}
	 */
	synchronized void flush(long deadline) throws InterruptedException {
		this.woken = true;
		notifyAll();
		for (long left = deadline - System.nanoTime(); !isIdle() && left > 0; left = deadline - System.nanoTime()) {
			TimeUnit.NANOSECONDS.timedWait(this, left);
		}
	}

	@Override
	public void close() {
		synchronized (this) {
			this.closed = true;
			notifyAll();
		}
		this.network.remove(this);
	}

	private boolean isIdle() {
		return this.closed || (this.receiving && this.waiting.isEmpty() && !this.woken);
	}

	private synchronized void enqueue(Datagram datagram) {
		this.waiting.add(datagram);
		notifyAll();
	}

	/**
	 * A queued datagram.
	 *
	 * @param bytes the payload
	 * @param source the sender's address
	 * @param arrival whether it was sent to the group or as a reply
	 * @param origin whether this channel sent it
	 */
	private record Datagram(byte[] bytes, InetSocketAddress source, Arrival arrival, Origin origin) {

	}

}
