package io.macula.gossip.net;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FairHostExecutor}. The executor under test puts each started task into
 * a queue instead of a thread pool. A test runs the queued tasks itself, and so decides
 * when each task releases its permit.
 */
class FairHostExecutorTests {

	private static final long MINUTE = 60_000_000_000L;

	private final Queue<Runnable> running = new ArrayDeque<>();

	private final List<String> done = new ArrayList<>();

	private final List<String> dropped = new ArrayList<>();

	private final AtomicLong now = new AtomicLong();

	private final FairHostExecutor executor = new FairHostExecutor(this.running::add, 4, 10, this.now::get);

	@Test
	void oneBusyHostShouldUseAtMostHalfOfThePermits() {
		for (int i = 0; i < 5; i++) {
			submit("noisy" + i, "noisy", false, true);
		}
		assertThat(this.running).hasSize(2);
		submit("a", "a", false, true);
		assertThat(this.running).hasSize(3);
		submit("b", "b", false, true);
		assertThat(this.running).as("one of the four permits stays reserved for known hosts").hasSize(3);
		finishAll();
		assertThat(this.done).containsExactly("noisy0", "noisy1", "a", "noisy2", "b", "noisy3", "noisy4");
	}

	@Test
	void taskForAKnownHostShouldStartAheadOfQueuedTasksForUnknownHosts() {
		for (int i = 0; i < 9; i++) {
			submit("unreachable" + i, "host" + i, false, false);
		}
		assertThat(this.running).hasSize(3);
		submit("friend", "friend", true, true);
		assertThat(this.running).hasSize(4);
	}

	@Test
	void whenHostDidNotRespondShouldGiveItsTasksLowerPriority() {
		submit("first", "slow", false, false);
		finishAll();
		for (int i = 0; i < 2; i++) {
			submit("slow" + i, "slow", false, true);
			submit("busy" + i, "busy" + i, false, true);
		}
		submit("slow2", "slow", false, true);
		submit("new", "new", false, true);
		finishAll();
		assertThat(this.done).containsExactly("first", "slow0", "busy0", "slow1", "busy1", "new", "slow2");
	}

	@Test
	void unresponsiveHostShouldRegainNormalPriorityAfterAMinute() {
		submit("first", "slow", false, false);
		finishAll();
		this.now.addAndGet(MINUTE);
		submit("noisy0", "noisy", false, true);
		submit("noisy1", "noisy", false, true);
		submit("slow", "slow", false, true);
		assertThat(this.running).hasSize(3);
	}

	@Test
	void shouldRememberAtMost1024UnresponsiveHosts() {
		for (int i = 0; i <= 1024; i++) {
			submit("first", "slow" + i, false, false);
			finishAll();
		}
		this.done.clear();
		for (int i = 0; i < 3; i++) {
			submit("busy" + i, "busy" + i, false, true);
		}
		submit("remembered", "slow1", false, true);
		submit("forgotten", "slow0", false, true);
		finishAll();
		assertThat(this.done).containsExactly("busy0", "busy1", "busy2", "forgotten", "remembered");
	}

	@Test
	void whenQueueIsFullShouldDropNewestTaskOfBusiestHost() {
		for (int i = 0; i < 8; i++) {
			submit("noisy" + i, "noisy", false, true);
		}
		for (int i = 0; i < 6; i++) {
			submit("quiet" + i, "quiet" + i, false, true);
		}
		assertThat(this.executor.waiting()).isEqualTo(10);
		assertThat(this.dropped).containsExactly("noisy7: the queue is full (10 waiting)");
		submit("noisy8", "noisy", false, true);
		assertThat(this.dropped).endsWith("noisy8: the queue is full (10 waiting)");
		submit("known", "noisy", true, true);
		assertThat(this.dropped).endsWith("noisy6: the queue is full (10 waiting)");
	}

	@Test
	void oneIpv6NetworkShouldUseAtMostHalfOfThePermits() throws Exception {
		for (int i = 0; i < 3; i++) {
			submit("noisy" + i, InetAddress.getByName("2001:db8::1"));
		}
		assertThat(this.running).hasSize(1);
		submit("neighbour", InetAddress.getByName("2001:db8::2"));
		assertThat(this.running).hasSize(2);
		for (int i = 3; i < 9; i++) {
			submit("another" + i, InetAddress.getByName("2001:db8::" + i));
		}
		assertThat(this.running).hasSize(2);
		submit("stranger", InetAddress.getByName("2001:db8:0:1::1"));
		assertThat(this.running).hasSize(3);
		finishAll();
		assertThat(this.done).containsExactly("noisy0", "neighbour", "stranger", "noisy1", "another3", "another4",
				"another5", "another6", "another7", "another8", "noisy2");
	}

	@Test
	void fullQueueShouldDropATaskFromTheBusiestNetwork() throws Exception {
		for (int i = 1; i <= 6; i++) {
			submit("a" + i, InetAddress.getByName("2001:db8::" + i));
		}
		for (int i = 0; i < 6; i++) {
			submit("b" + i, InetAddress.getByName("10.0.0.1"));
		}
		submit("a7", InetAddress.getByName("2001:db8::6"));
		assertThat(this.dropped).isEmpty();
		submit("a8", InetAddress.getByName("2001:db8::6"));
		assertThat(this.dropped).containsExactly("a8: the queue is full (10 waiting)");
	}

	@Test
	void whenNoThreadIsAvailableShouldDropTasksAndReportWhy() {
		FairHostExecutor none = new FairHostExecutor((task) -> {
			throw new RejectedExecutionException("full");
		}, 1, 1, this.now::get);
		none.submit("a", false, newTask("a", true));
		none.submit("b", false, newTask("b", true));
		assertThat(this.dropped).hasSize(2).allMatch((reason) -> reason.contains("no thread"));
	}

	@Test
	void whenClosedShouldRunNoTasks() {
		for (int i = 0; i < 3; i++) {
			submit("a" + i, "a", false, true);
		}
		this.executor.close();
		submit("b", "b", false, true);
		finishAll();
		assertThat(this.done).containsExactly("a0", "a1");
	}

	private void finishAll() {
		while (!this.running.isEmpty()) {
			this.running.remove().run();
		}
	}

	private void submit(String name, String host, boolean known, boolean responds) {
		this.executor.submit(host, known, newTask(name, responds));
	}

	private void submit(String name, InetAddress host) {
		this.executor.submit(host, false, newTask(name, true));
	}

	private FairHostExecutor.Task newTask(String name, boolean responds) {
		return new FairHostExecutor.Task() {

			@Override
			public boolean run() {
				FairHostExecutorTests.this.done.add(name);
				return responds;
			}

			@Override
			public void dropped(String reason) {
				FairHostExecutorTests.this.dropped.add(name + ": " + reason);
			}

		};
	}

}
