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
 * Questions that are due to be repeated, which the thread that receives does between its
 * rounds. While that is behind, the answer may be among what it has not read, and more
 * questions would put it and the others further behind. Hosts take turns. Thread-safe.
 */
final class ChallengeRetries {

	/**
	 * One in so many is repeated after a round, one at least: thousands do not wait for
	 * as many rounds.
	 */
	static final int ONE_IN = 64;

	private final AnnouncementChannel channel;

	/**
	 * The hosts that have any, the one first whose turn it is. In the order of access: to
	 * put one behind the others takes no memory, for want of which its questions would be
	 * lost. So a host waits as well while its questions still come and go.
	 */
	private final Map<InetAddress, Deque<Question>> hosts = new LinkedHashMap<>(16, 0.75f, true);

	private volatile int size;

	ChallengeRetries(AnnouncementChannel channel) {
		this.channel = channel;
	}

	/**
	 * Add a question.
	 * @param host where its node was heard
	 * @param nonce tells it from the others
	 * @param repeated whether it was repeated before. Then it goes before the others of
	 * its host: where time does not suffice for all, some are still asked in every way
	 * @param repeat repeats it
	 */
	synchronized void add(InetAddress host, String nonce, boolean repeated, Runnable repeat) {
		Question question = new Question(nonce, repeat);
		Deque<Question> questions = this.hosts.computeIfAbsent(host, (key) -> new LinkedList<>());
		if (repeated) {
			questions.addFirst(question);
		}
		else {
			questions.addLast(question);
		}
		this.size++;
		this.channel.wakeUp();
	}

	synchronized void remove(InetAddress host, String nonce) {
		Deque<Question> questions = this.hosts.get(host);
		if (questions != null && questions.removeIf((question) -> question.nonce.equals(nonce))) {
			this.size--;
			if (questions.isEmpty()) {
				this.hosts.remove(host);
			}
		}
	}

	/**
	 * Repeat a few. If more are due, the next round does not wait for datagrams.
	 */
	void repeatSome() {
		for (int left = this.size; left > 0; left -= ONE_IN) {
			Question question = poll();
			if (question != null) {
				question.repeat.run();
			}
		}
		if (this.size > 0) {
			this.channel.wakeUp();
		}
	}

	private synchronized @Nullable Question poll() {
		if (this.hosts.isEmpty()) {
			return null;
		}
		InetAddress host = this.hosts.keySet().iterator().next();
		Deque<Question> questions = Objects.requireNonNull(this.hosts.get(host));
		Question question = questions.poll();
		// There is none where there was no memory to add it
		if (question != null) {
			this.size--;
		}
		if (questions.isEmpty()) {
			this.hosts.remove(host);
		}
		return question;
	}

	private record Question(String nonce, Runnable repeat) {

	}

}
