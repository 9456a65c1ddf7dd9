package io.macula.gossip.service.linking;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.membership.Member;
import io.macula.gossip.net.QuietClose;
import io.macula.gossip.net.Sockets;

/**
 * Finds out quickly whether the process behind a closed link has ended. A redial cannot
 * show that, because with a key it begins with a challenge, which simply goes unanswered.
 * So this opens a TCP connection to the node's link port, and sends nothing on it.
 * Thread-safe.
 */
final class RefusalCheck {

	private static final long CHALLENGE_INTERVAL = Duration.ofSeconds(1).toNanos();

	private static final long RETRY_DELAY = Duration.ofMillis(20).toNanos();

	private final DatagramProbes probes;

	private final OwnedThreads threads;

	private final String threadName;

	private final Map<NodeName, LinkPort> ports = new ConcurrentHashMap<>();

	private final Set<CompletableFuture<?>> checks = ConcurrentHashMap.newKeySet();

	RefusalCheck(DatagramProbes probes, OwnedThreads threads, String cluster) {
		this.probes = probes;
		this.threads = threads;
		this.threadName = "gossip-" + cluster + "-refusal-check";
	}

	/**
	 * Ask a linked node for its port, unless that is known. A node that has dialled this
	 * one has not named it.
	 */
	void challenge(Member member, long incarnation, long now) {
		LinkPort known = this.ports.get(member.name());
		if (known == null || known.incarnation() != incarnation || !known.address().equals(member.address())
				|| (known.port() == 0 && now - known.askedAt() >= CHALLENGE_INTERVAL)) {
			this.ports.put(member.name(), new LinkPort(member.address(), 0, incarnation, now));
			this.probes.challenge(member);
		}
	}

	/**
	 * Take the port from the announcements of a linked node.
	 * @param port the port, or 0 if they have none
	 */
	void announced(Member member, int port) {
		this.ports.put(member.name(), new LinkPort(member.address(), port, 0, 0));
	}

	void responseReceived(Decoded.Response response) {
		this.ports.computeIfPresent(response.node(), (node, asked) -> (asked.incarnation() != response.incarnation())
				? asked : new LinkPort(asked.address(), response.port(), asked.incarnation(), asked.askedAt()));
	}

	void review(Collection<Member> members) {
		this.ports.keySet().removeIf((node) -> members.stream().noneMatch((member) -> member.name().equals(node)));
	}

	/**
	 * Begin a check. The caller cancels one that it no longer needs.
	 * @return completes if the node refuses the connection within the timeout, and at
	 * once if its port is unknown
	 */
	CompletableFuture<?> start(NodeName node, Duration timeout) {
		LinkPort known = this.ports.get(node);
		if (known == null || known.port() == 0) {
			return CompletableFuture.completedFuture(true);
		}
		long deadline = System.nanoTime() + timeout.toNanos();
		CompletableFuture<Boolean> refused = new CompletableFuture<>();
		this.checks.add(refused);
		refused.whenComplete((result, failure) -> this.checks.remove(refused));
		try {
			this.threads.start(this.threadName,
					() -> check(new InetSocketAddress(known.address(), known.port()), deadline, refused));
		}
		catch (OutOfMemoryError ex) {
			// No thread can start, so the caller waits for its timeout
			ThreadFaults.recordFailure(ex);
		}
		return refused;
	}

	/**
	 * A proxy in front of an ended process accepts a connection and then closes it. One
	 * such close proves nothing, because whatever has reset the link may hit this
	 * connection too.
	 */
	private static void check(InetSocketAddress address, long deadline, CompletableFuture<Boolean> refused) {
		try {
			awaitClose(address, deadline, refused);
			LockSupport.parkNanos(RETRY_DELAY);
			if (!refused.isDone()) {
				awaitClose(address, deadline, refused);
				refused.complete(true);
			}
		}
		catch (ConnectException ex) {
			refused.complete(true);
		}
		catch (IOException ex) {
			// The node is waiting for a handshake, or cannot be reached
		}
	}

	private static void awaitClose(InetSocketAddress address, long deadline, CompletableFuture<?> check)
			throws IOException {
		try (Socket socket = Sockets.connect(address, remainingMillis(deadline),
				(created) -> check.whenComplete((result, failure) -> QuietClose.close(created)))) {
			awaitClose(socket, deadline);
		}
	}

	private static void awaitClose(Socket socket, long deadline) throws IOException {
		try {
			socket.setSoTimeout(remainingMillis(deadline));
			socket.getInputStream().read();
		}
		catch (SocketException ex) {
			// A reset counts as a close
		}
	}

	private static int remainingMillis(long deadline) {
		return (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
	}

	void close() {
		this.checks.forEach((check) -> check.cancel(false));
	}

	/**
	 * Where one process of a node accepts links.
	 *
	 * @param address its address
	 * @param port the port, or 0 until it has responded
	 * @param incarnation identifies the process
	 * @param askedAt when it was last challenged
	 */
	private record LinkPort(InetAddress address, int port, long incarnation, long askedAt) {
	}

}
