package io.macula.gossip.service;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.multicast.GroupChannel;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;
import org.mockito.AdditionalAnswers;
import org.mockito.stubbing.Answer;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

/**
 * A socket transport that lets a test control how announcements are received.
 */
final class FaultyReception implements Transport {

	private final Transport network = Transport.sockets();

	private volatile Reception reception = AnnouncementChannel::receive;

	/**
	 * Replace the receive operation of every node, starting with its next call.
	 */
	void receiveBy(Reception reception) {
		this.reception = reception;
	}

	/**
	 * Block the receiver thread right after it handles a peer's datagram, so that the
	 * peer appears silent only while the thread is blocked. Returns once it is blocked.
	 * @return an action that releases the thread
	 */
	Runnable hold() throws InterruptedException {
		CountDownLatch held = new CountDownLatch(1);
		CompletableFuture<Void> released = new CompletableFuture<>();
		receiveBy((channel, buffer, patience, handler) -> channel.receive(buffer, patience,
				(datagram, source, arrival, origin) -> {
					handler.received(datagram, source, arrival, origin);
					if (!origin.own()) {
						held.countDown();
						released.join();
					}
				}));
		held.await();
		return () -> released.complete(null);
	}

	@Override
	public AnnouncementChannel openChannel(InetSocketAddress group, int ttl, List<String> interfaces,
			AnnouncementFormat format) {
		AnnouncementChannel channel = this.network.openChannel(group, ttl, interfaces, format);
		Answer<Object> sound = AdditionalAnswers.delegatesTo(channel);
		return mock(AnnouncementChannel.class,
				withSettings().stubOnly()
					.defaultAnswer(
							(invocation) -> invocation.getMethod().getName().equals("receive")
									? this.reception.receive(channel, invocation.getArgument(0),
											invocation.getArgument(1), invocation.getArgument(2))
									: sound.answer(invocation)));
	}

	@Override
	public LinkLayer createLinks(DistributionSettings settings, DistributionListener listener) {
		return this.network.createLinks(settings, listener);
	}

	@Override
	public boolean requiresChallenge() {
		return this.network.requiresChallenge();
	}

	@Override
	public InetAddress[] lookUp(String host) throws UnknownHostException {
		return this.network.lookUp(host);
	}

	/**
	 * A replacement for {@link AnnouncementChannel#receive}.
	 */
	interface Reception {

		@Nullable IOException receive(AnnouncementChannel channel, ByteBuffer buffer, Duration patience,
				GroupChannel.Handler handler) throws IOException;

	}

}
