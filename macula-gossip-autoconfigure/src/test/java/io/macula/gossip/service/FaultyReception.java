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
 * The network of this machine, with the reception of announcements controlled by the
 * test.
 */
final class FaultyReception implements Transport {

	private final Transport network = Transport.sockets();

	private volatile Reception reception = AnnouncementChannel::receive;

	/**
	 * Have each node receive in another way from its next round on.
	 */
	void receiveBy(Reception reception) {
		this.reception = reception;
	}

	/**
	 * Hold the receiving thread of a node once it has heard another one, which is not
	 * silent for a moment longer than the thread is held. Returns when that is so.
	 * @return what lets it go on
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
	 * Does a round of receiving, as {@link AnnouncementChannel#receive} does.
	 */
	interface Reception {

		@Nullable IOException receive(AnnouncementChannel channel, ByteBuffer buffer, Duration patience,
				GroupChannel.Handler handler) throws IOException;

	}

}
