package io.macula.gossip.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;

import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.multicast.AnnouncementChannel;

import org.springframework.scheduling.TaskScheduler;

/**
 * The service's access to the network, the clock and scheduling, which tests can replace.
 * Thread-safe.
 */
public interface Transport {

	/**
	 * Return the production transport, which uses sockets and the system clock.
	 * @return the transport
	 */
	static Transport sockets() {
		return SocketTransport.INSTANCE;
	}

	/**
	 * Return the transport of a cluster of one, which has no network.
	 * @return the transport
	 */
	static Transport standalone() {
		return StandaloneTransport.INSTANCE;
	}

	/**
	 * Open the channel for announcements.
	 * @param group the multicast group and port
	 * @param ttl the number of routers that datagrams may cross, plus one
	 * @param interfaces the interfaces to use; empty to choose one automatically
	 * @param format the wire format of the datagrams
	 * @return an open channel
	 */
	AnnouncementChannel openChannel(InetSocketAddress group, int ttl, List<String> interfaces,
			AnnouncementFormat format);

	/**
	 * Create the link layer without starting it.
	 * @param settings the link settings
	 * @param listener receives link events, on one thread, one call at a time
	 * @return the link layer, not yet started
	 */
	LinkLayer createLinks(DistributionSettings settings, DistributionListener listener);

	/**
	 * Return whether announcements may come from any host, so that a node must answer a
	 * challenge before it is dialled.
	 * @return {@code false} if all nodes run in this process
	 */
	boolean requiresChallenge();

	/**
	 * Look up a host.
	 * @param host its name or address
	 * @return its addresses, at least one
	 * @throws UnknownHostException if it has none
	 */
	InetAddress[] lookUp(String host) throws UnknownHostException;

	/**
	 * Return the current time, by default from the system clock.
	 * @return nanoseconds of a monotonic clock
	 */
	default long nanoTime() {
		return System.nanoTime();
	}

	/**
	 * Return the scheduler for announcements and failure detection, by default the
	 * configured one.
	 * @param configured the application's scheduler
	 * @return a scheduler that uses the same clock as this transport
	 */
	default TaskScheduler scheduler(TaskScheduler configured) {
		return configured;
	}

	/**
	 * Wrap an executor of the service's background work, so that tests can wait for that
	 * work. By default the executor is returned unchanged.
	 * @param executor the executor that runs the work
	 * @return an executor that delegates to the given one
	 */
	default Executor tracked(Executor executor) {
		return executor;
	}

	/**
	 * Return how long a starting node waits for peers that do not respond. By default
	 * that covers 30 s in a DNS server's cache and 30 s in the JVM's.
	 * @return the timeout
	 */
	default Duration peerTimeout() {
		return Duration.ofMinutes(1);
	}

}
