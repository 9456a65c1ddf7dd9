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
 * Tells linked nodes of this one: its application, and its metadata. What that is, the
 * application's code says, which may block or throw: it is asked on a thread that does
 * nothing else, so that nothing but its own answer comes late. Thread-safe.
 */
final class MetadataExchange {

	/**
	 * Whom to tell, and what each was told when its link was new; {@code null} for
	 * nothing, or if it is to be told in any case.
	 */
	private final Map<NodeName, @Nullable PublishedMetadata> untold = new LinkedHashMap<>();

	/**
	 * Those of them whom the thread is telling: it goes on with them where there was no
	 * memory for it.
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
	 * Create introductions.
	 * @param thread asks for the metadata; is closed with this
	 * @param application name of the application, if it has one
	 * @param metadata returns the metadata; where it throws, what it returned before is
	 * told again
	 * @param tell tells a node
	 * @param failed takes what the metadata throws
	 * @param watched has the background watched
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
	 * Ask what there is to tell before there is anybody to be told. Returns at once.
	 */
	void prepare() {
		synchronized (this.untold) {
			if (!this.closed) {
				this.executor.execute(this::ask);
			}
		}
	}

	/**
	 * A node has a new link: tell it what was last to be told, at once, and soon what is
	 * now if that differs.
	 */
	void greet(NodeName node) {
		PublishedMetadata known = this.last;
		if (known != null) {
			this.tell.accept(node, known);
		}
		tell(Collections.singletonMap(node, known));
	}

	/**
	 * Tell nodes what there is to tell now, soon. Returns at once.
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
					// Nobody would be told ever again if it came to nothing
					this.executor.execute(() -> ThreadFaults.insist(this.telling));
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
	 * A node has no link any more.
	 */
	void forget(NodeName node) {
		synchronized (this.untold) {
			this.untold.remove(node);
		}
	}

	/**
	 * Ask what there is to tell. Takes as long as the application does.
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
	 * Tell nobody any more. Does not wait.
	 */
	void close() {
		List<Runnable> waiting;
		synchronized (this.untold) {
			this.closed = true;
			this.untold.clear();
			waiting = this.thread.shutdownNow();
		}
		// Somebody may wait for what is watched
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
