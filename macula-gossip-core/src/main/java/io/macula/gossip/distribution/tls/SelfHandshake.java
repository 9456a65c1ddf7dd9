package io.macula.gossip.distribution.tls;

import java.io.EOFException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

import javax.net.ssl.SSLSocket;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.handshake.Cookie;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the security providers and crypto policy of this JVM allow an
 * encrypted link. It runs in memory, so no other host or process can affect the result.
 */
final class SelfHandshake {

	private SelfHandshake() {
	}

	/**
	 * Run both sides of a handshake, and send a byte each way.
	 * @return the failure of the side that failed first, or {@code null}
	 */
	static @Nullable Throwable run(DerivedTls tls, Cookie cookie) {
		MemorySocket dialling = new MemorySocket();
		MemorySocket accepting = dialling.otherEnd();
		CompletableFuture<@Nullable Throwable> accepted = new CompletableFuture<>();
		new OwnedThreads().threadsOf("gossip-tls-check-")
			.newThread(() -> accepted
				.complete(exchange(accepting, () -> tls.accept(accepting, accepting.getInputStream().read()))))
			.start();
		Throwable dialFailure = exchange(dialling, () -> tls.dial(dialling, cookie));
		Throwable acceptFailure = accepted.join();
		return (dialFailure == null || (acceptFailure != null && isCausedByOtherSide(dialFailure))) ? acceptFailure
				: dialFailure;
	}

	private static @Nullable Throwable exchange(MemorySocket socket, Callable<SSLSocket> handshake) {
		try (socket) {
			SSLSocket secured = handshake.call();
			secured.getOutputStream().write(1);
			return (secured.getInputStream().read() != 1) ? new EOFException() : null;
		}
		catch (Exception | Error ex) {
			return ex;
		}
	}

	private static boolean isCausedByOtherSide(Throwable failure) {
		return failure instanceof EOFException || failure.getCause() instanceof EOFException
				|| failure.toString().contains("Received");
	}

}
