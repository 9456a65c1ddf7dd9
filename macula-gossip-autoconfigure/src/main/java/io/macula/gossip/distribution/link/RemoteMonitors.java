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

	private final Map<ReferenceTerm, Watch> monitors = new HashMap<>();

	private final Set<Tie> ties = new HashSet<>();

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
		this.monitors.put(reference, new Watch(watched, watcher, process));
		return true;
	}

	public synchronized @Nullable Watch demonitor(ReferenceTerm reference) {
		return this.monitors.remove(reference);
	}

	public synchronized boolean link(PidTerm ours, PidTerm theirs) {
		Tie tie = new Tie(ours, theirs);
		return this.ties.contains(tie) || (this.ties.size() < LIMIT && this.ties.add(tie));
	}

	public synchronized boolean unlink(PidTerm ours, PidTerm theirs) {
		return this.ties.remove(new Tie(ours, theirs));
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
			Watch watch = entry.getValue();
			return watch.process() == process
					&& frames.add(Frames.monitorExit(watch.watched(), watch.watcher(), entry.getKey(), reason));
		});
		this.ties
			.removeIf((tie) -> tie.ours().id() == process && frames.add(Frames.exit(tie.ours(), tie.theirs(), reason)));
		return frames;
	}

	/**
	 * A monitor on a local process.
	 *
	 * @param watched the pid or name of the local process
	 * @param watcher the remote process
	 * @param process the number of the local process
	 */
	public record Watch(Term watched, PidTerm watcher, long process) {

	}

	/**
	 * A link between two processes.
	 *
	 * @param ours the local process
	 * @param theirs the remote process
	 */
	private record Tie(PidTerm ours, PidTerm theirs) {

	}

}
