package io.macula.gossip.service.linking;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.Teardown;
import io.macula.gossip.membership.PublishedMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's application name and metadata to linked nodes. The metadata comes
 * from application code, which may block or throw, so it is read on a dedicated thread
 * where it delays nothing else. Thread-safe.
 */
final class MetadataExchange {

	/**
	 * The nodes that wait for metadata, each with what it was sent when its link opened.
	 * The value is {@code null} if nothing was sent, or if the node must be sent the
	 * metadata even when it is unchanged.
	 */
	private final Map<NodeName, @Nullable PublishedMetadata> pending = new LinkedHashMap<>();

	private final PublishedMetadata nameOnly;

	private final Supplier<Map<String, String>> metadata;

	private final BiConsumer<NodeName, PublishedMetadata> send;

	private final Consumer<Throwable> failed;

	private final ExecutorService thread;

	private final Executor executor;

	/** Guarded by {@link #pending}. */
	private boolean preparing;

	private volatile boolean closed;

	private volatile @Nullable PublishedMetadata last;

	/**
	 * Create an exchange.
	 * @param thread the executor that reads the metadata; shut down on close
	 * @param application the application name, if any
	 * @param metadata supplies the metadata; if it throws, the previous values are sent
	 * @param send sends metadata to a node
	 * @param failed receives what the metadata supplier throws
	 * @param tracking wraps the executor so that the transport can track its tasks
	 */
	MetadataExchange(ExecutorService thread, @Nullable String application, Supplier<Map<String, String>> metadata,
			BiConsumer<NodeName, PublishedMetadata> send, Consumer<Throwable> failed,
			UnaryOperator<Executor> tracking) {
		this.metadata = metadata;
		this.send = send;
		this.failed = failed;
		this.thread = thread;
		this.executor = tracking.apply(thread);
		this.nameOnly = new PublishedMetadata(application, Map.of());
	}

	/**
	 * Read the metadata in the background, ahead of the first link. The first call starts
	 * the thread. Returns immediately, and calls before that read begins share it.
	 */
	void prepare() {
		synchronized (this.pending) {
			if (!this.closed && !this.preparing) {
				this.preparing = true;
				this.executor.execute(this::readAhead);
			}
		}
	}

	private void readAhead() {
		synchronized (this.pending) {
			this.preparing = false;
			// close() runs this on its own thread, and a pending node has a read queued
			if (this.closed || !this.pending.isEmpty()) {
				return;
			}
		}
		readMetadata();
	}

	/**
	 * Send the last known metadata over a new link immediately, and the current metadata
	 * soon afterwards if it differs.
	 */
	void sendInitial(NodeName node) {
		PublishedMetadata known = this.last;
		if (known != null) {
			this.send.accept(node, known);
		}
		send(Collections.singletonMap(node, known));
	}

	/**
	 * Send the current metadata to the given nodes in the background. Returns
	 * immediately.
	 */
	void send(Collection<NodeName> nodes) {
		Map<NodeName, @Nullable PublishedMetadata> recipients = new LinkedHashMap<>();
		nodes.forEach((node) -> recipients.put(node, null));
		send(recipients);
	}

	private void send(Map<NodeName, @Nullable PublishedMetadata> nodes) {
		synchronized (this.pending) {
			if (this.closed || nodes.isEmpty()) {
				return;
			}
			boolean first = this.pending.isEmpty();
			nodes.forEach((node, sent) -> {
				// A greeting must not cancel a change of readiness that waits to be sent
				if (sent == null || !this.pending.containsKey(node)) {
					this.pending.put(node, sent);
				}
			});
			if (first) {
				this.executor.execute(this::sendPending);
			}
		}
	}

	/**
	 * Cancel the pending send to a node whose link has closed.
	 */
	void forget(NodeName node) {
		synchronized (this.pending) {
			this.pending.remove(node);
		}
	}

	/**
	 * Read the current metadata. Blocks for as long as the application's supplier does.
	 */
	PublishedMetadata readMetadata() {
		PublishedMetadata known = this.last;
		PublishedMetadata current = (known != null) ? known : this.nameOnly;
		try {
			current = new PublishedMetadata(this.nameOnly.application(), this.metadata.get());
		}
		catch (Exception | Error ex) {
			if (!this.closed) {
				this.failed.accept(ex);
			}
		}
		this.last = current;
		return current;
	}

	/**
	 * Stop sending metadata. Does not block.
	 */
	void close() {
		List<Runnable> waiting;
		synchronized (this.pending) {
			this.closed = true;
			this.pending.clear();
			waiting = this.thread.shutdownNow();
		}
		// Run the dropped tasks: a caller may be waiting for tracked tasks to finish
		waiting.forEach(Runnable::run);
	}

	private void sendPending() {
		Map<NodeName, @Nullable PublishedMetadata> nodes;
		synchronized (this.pending) {
			nodes = new LinkedHashMap<>(this.pending);
			this.pending.clear();
		}
		if (nodes.isEmpty()) {
			return;
		}
		PublishedMetadata latest = readMetadata();
		nodes.values().removeIf(latest::equals);
		// A failure for one node must not keep the metadata from the others
		Teardown.run(nodes.keySet()
			.stream()
			.<Runnable>map((node) -> () -> this.send.accept(node, latest))
			.toArray(Runnable[]::new));
	}

}
