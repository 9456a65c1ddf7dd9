package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.Map;
import java.util.Objects;

import io.macula.gossip.multicast.AnnouncementChannel;
import org.jspecify.annotations.Nullable;

/**
 * A queue of challenges that are due for a retry. The receiving thread sends them between
 * its rounds of reading, not a timer: while that thread is behind, the response may still
 * be unread, and more challenges would put it and the other nodes further behind. Hosts
 * are served round-robin. Thread-safe.
 */
final class ChallengeRetries {

	/**
	 * One in this many queued challenges is retried per round, and at least one, so that
	 * thousands of retries do not take thousands of rounds.
	 */
	static final int BATCH_DIVISOR = 64;

	private final AnnouncementChannel channel;

	/**
	 * The retries of each host, with the next host to serve first. The map is
	 * access-ordered, so adding or removing a retry also moves its host to the back.
	 */
	private final Map<InetAddress, Deque<Retry>> hosts = new LinkedHashMap<>(16, 0.75f, true);

	private volatile int size;

	ChallengeRetries(AnnouncementChannel channel) {
		this.channel = channel;
	}

	/**
	 * Queue a retry.
	 * @param host the address that the node's announcement came from
	 * @param nonce the identifier of the challenge
	 * @param retried whether the challenge was retried before. If so, it goes to the
	 * front of its host's queue, so that some challenges still try every route when there
	 * is not enough time for all
	 * @param action sends the retry
	 */
	synchronized void add(InetAddress host, String nonce, boolean retried, Runnable action) {
		Retry retry = new Retry(nonce, action);
		Deque<Retry> retries = this.hosts.computeIfAbsent(host, (key) -> new LinkedList<>());
		if (retried) {
			retries.addFirst(retry);
		}
		else {
			retries.addLast(retry);
		}
		this.size++;
		this.channel.wakeUp();
	}

	synchronized void remove(InetAddress host, String nonce) {
		Deque<Retry> retries = this.hosts.get(host);
		if (retries != null && retries.removeIf((retry) -> retry.nonce.equals(nonce))) {
			this.size--;
			if (retries.isEmpty()) {
				this.hosts.remove(host);
			}
		}
	}

	/**
	 * Send a few retries. If more are due, the next round does not wait for datagrams.
	 */
	void retrySome() {
		for (int left = this.size; left > 0; left -= BATCH_DIVISOR) {
			Retry retry = poll();
			if (retry != null) {
				retry.action.run();
			}
		}
		if (this.size > 0) {
			this.channel.wakeUp();
		}
	}

	private synchronized @Nullable Retry poll() {
		if (this.hosts.isEmpty()) {
			return null;
		}
		InetAddress host = this.hosts.keySet().iterator().next();
		Deque<Retry> retries = Objects.requireNonNull(this.hosts.get(host));
		Retry retry = retries.remove();
		this.size--;
		if (retries.isEmpty()) {
			this.hosts.remove(host);
		}
		return retry;
	}

	private record Retry(String nonce, Runnable action) {

	}

}
