package io.macula.gossip.service.linking;

import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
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
import io.macula.gossip.concurrent.ThreadFaults;
import io.macula.gossip.membership.PublishedMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's application name and metadata to linked nodes. The metadata comes from application code, which may block or throw, so it is read on a dedicated thread where it delays nothing else. Thread-safe.
 */
final class MetadataExchange {

	/**
	 * The nodes that wait for metadata, each with what it was sent when its link opened. The value is {@code null} if nothing was sent, or if the node must be sent the metadata even when it is unchanged.
	 */
	private final Map<NodeName, @Nullable PublishedMetadata> untold = new LinkedHashMap<>();

	/**
	 * The nodes that the thread is currently sending to. Kept in a field so that the thread can resume after running out of memory.
	 */
	private final Map<NodeName, @Nullable PublishedMetadata> beingTold = new LinkedHashMap<>();

	private final PublishedMetadata nameOnly;

	private final Supplier<Map<String, String>> metadata;

	private final BiConsumer<NodeName, PublishedMetadata> tell;

	private final Consumer<Throwable> failed;

	private final Runnable telling = this::tellAll;

	private final ExecutorService thread;

	private final Executor executor;

	private volatile boolean closed;

	private volatile @Nullable PublishedMetadata last;

	/**
	 * Create an exchange.
	 * @param thread the executor that reads the metadata; shut down on close
	 * @param application the application name, if any
	 * @param metadata supplies the metadata; if it throws, the previous values are sent
	 * @param tell sends metadata to a node
	 * @param failed receives what the metadata supplier throws
	 * @param watched wraps the executor so that the transport can track its tasks
	 */
	MetadataExchange(ExecutorService thread, @Nullable String application, Supplier<Map<String, String>> metadata,
			BiConsumer<NodeName, PublishedMetadata> tell, Consumer<Throwable> failed, UnaryOperator<Executor> watched) {
		this.metadata = metadata;
		this.tell = tell;
		this.failed = failed;
		this.thread = thread;
		this.executor = watched.apply(this.thread);
		this.nameOnly = new PublishedMetadata(application, Map.of());
	}

	/**
	 * Read the metadata in the background, ahead of the first link. Returns immediately.
	 */
	void prepare() {
		synchronized (this.untold) {
			if (!this.closed) {
				this.executor.execute(this::ask);
			}
		}
	}

	/**
	 * Send the last known metadata over a new link immediately, and the current metadata soon afterwards if it differs.
	 */
	void greet(NodeName node) {
		PublishedMetadata known = this.last;
		if (known != null) {
			this.tell.accept(node, known);
		}
		tell(Collections.singletonMap(node, known));
	}

	/**
	 * Send the current metadata to the given nodes in the background. Returns immediately.
	 */
	void tell(Collection<NodeName> nodes) {
		Map<NodeName, @Nullable PublishedMetadata> toTell = new LinkedHashMap<>();
		nodes.forEach((node) -> toTell.put(node, null));
		tell(toTell);
	}

	private void tell(Map<NodeName, @Nullable PublishedMetadata> nodes) {
		synchronized (this.untold) {
			if (this.closed || nodes.isEmpty()) {
				return;
			}
			boolean first = this.untold.isEmpty();
			nodes.forEach((node, told) -> {
				// A greeting must not cancel a change of readiness that waits to be sent
				if (told == null || !this.untold.containsKey(node)) {
					this.untold.put(node, told);
				}
			});
			if (first) {
				boolean started = false;
				try {
					// If this task were lost, no later one would be submitted
					this.executor.execute(() -> ThreadFaults.runUntilDone(this.telling));
					started = true;
				}
				finally {
					if (!started) {
						this.untold.clear();
					}
				}
			}
		}
	}

	/**
	 * Cancel the pending send to a node whose link has closed.
	 */
	void forget(NodeName node) {
		synchronized (this.untold) {
			this.untold.remove(node);
		}
	}

	/**
	 * Read the current metadata. Blocks for as long as the application's supplier does.
	 */
	PublishedMetadata ask() {
		PublishedMetadata known = this.last;
		PublishedMetadata asked = (known != null) ? known : this.nameOnly;
		try {
			asked = new PublishedMetadata(this.nameOnly.application(), this.metadata.get());
		}
		catch (Exception | Error ex) {
			if (!this.closed) {
				this.failed.accept(ex);
			}
		}
		this.last = asked;
		return asked;
	}

	/**
	 * Stop sending metadata. Does not block.
	 */
	void close() {
		List<Runnable> waiting;
		synchronized (this.untold) {
			this.closed = true;
			this.untold.clear();
			waiting = this.thread.shutdownNow();
		}
		// Run the dropped tasks: a caller may be waiting for tracked tasks to finish
		waiting.forEach(Runnable::run);
	}

	private void tellAll() {
		if (this.closed) {
			return;
		}
		synchronized (this.untold) {
			this.beingTold.putAll(this.untold);
			this.untold.clear();
		}
		if (this.beingTold.isEmpty()) {
			return;
		}
		PublishedMetadata introduction = ask();
		Iterator<Map.Entry<NodeName, @Nullable PublishedMetadata>> nodes = this.beingTold.entrySet().iterator();
		while (nodes.hasNext()) {
			Map.Entry<NodeName, @Nullable PublishedMetadata> node = nodes.next();
			nodes.remove();
			if (!introduction.equals(node.getValue())) {
				this.tell.accept(node.getKey(), introduction);
			}
		}
	}

}
