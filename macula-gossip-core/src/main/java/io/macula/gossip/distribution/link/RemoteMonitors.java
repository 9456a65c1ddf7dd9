package io.macula.gossip.distribution.link;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * The monitors and process links that one peer's processes have set on local processes.
 * Thread-safe.
 */
public final class RemoteMonitors {

	private static final int LIMIT = 10_000;

	private final Map<ReferenceTerm, Monitor> monitors = new HashMap<>();

	private final Set<ProcessLink> processLinks = new HashSet<>();

	private @Nullable ReferenceTerm lastRefused;

	/**
	 * Register a monitor.
	 * @param reference the monitor reference
	 * @param watched the pid or name of the local process
	 * @param watcher the remote process
	 * @param process the number of the local process
	 * @return {@code false} if the limit is reached
	 */
	public synchronized boolean monitor(ReferenceTerm reference, Term watched, PidTerm watcher, long process) {
		if (this.monitors.size() >= LIMIT) {
			return false;
		}
		this.monitors.put(reference, new Monitor(watched, watcher, process));
		return true;
	}

	public synchronized @Nullable Monitor demonitor(ReferenceTerm reference) {
		return this.monitors.remove(reference);
	}

	public synchronized void refused(ReferenceTerm reference) {
		this.lastRefused = reference;
	}

	/**
	 * Return whether this is the monitor that was refused last. A call normally comes
	 * right after its monitor.
	 */
	public synchronized boolean wasJustRefused(ReferenceTerm reference) {
		return reference.equals(this.lastRefused);
	}

	public synchronized boolean link(PidTerm local, PidTerm remote) {
		ProcessLink processLink = new ProcessLink(local, remote);
		return this.processLinks.contains(processLink)
				|| (this.processLinks.size() < LIMIT && this.processLinks.add(processLink));
	}

	public synchronized boolean unlink(PidTerm local, PidTerm remote) {
		return this.processLinks.remove(new ProcessLink(local, remote));
	}

	/**
	 * Remove the monitors and links on a local process that has exited.
	 * @param process the process number
	 * @param reason the exit reason
	 * @return the exit signals to send to the peer
	 */
	public synchronized List<byte[]> end(long process, Term reason) {
		List<byte[]> frames = new ArrayList<>();
		this.monitors.entrySet().removeIf((entry) -> {
			Monitor existing = entry.getValue();
			return existing.process() == process
					&& frames.add(Frames.monitorExit(existing.watched(), existing.watcher(), entry.getKey(), reason));
		});
		this.processLinks.removeIf((processLink) -> processLink.local().id() == process
				&& frames.add(Frames.exit(processLink.local(), processLink.remote(), reason)));
		return frames;
	}

	/**
	 * A monitor on a local process.
	 *
	 * @param watched the pid or name of the local process
	 * @param watcher the remote process
	 * @param process the number of the local process
	 */
	public record Monitor(Term watched, PidTerm watcher, long process) {

	}

	/**
	 * A link between two processes.
	 *
	 * @param local the local process
	 * @param remote the remote process
	 */
	private record ProcessLink(PidTerm local, PidTerm remote) {

	}

}
