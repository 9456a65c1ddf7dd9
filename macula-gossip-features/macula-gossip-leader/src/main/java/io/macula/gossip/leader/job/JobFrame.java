package io.macula.gossip.leader.job;

import java.util.Set;
import java.util.stream.Stream;

import io.macula.gossip.leader.task.TaskRun;
import org.jspecify.annotations.Nullable;

/**
 * Puts a recognizable frame on the stack of a thread that is inside a job. A shutdown
 * uses it to avoid waiting for the job that has started that shutdown.
 */
final class JobFrame {

	private JobFrame() {
	}

	/**
	 * Return whether a thread is inside a job, or the run of a task.
	 */
	static boolean isOn(Thread thread) {
		return Stream.of(thread.getStackTrace())
			.map(StackTraceElement::getClassName)
			.anyMatch(Set.of(JobFrame.class.getName(), TaskRun.class.getName())::contains);
	}

	static @Nullable Object run(Body body) throws Throwable {
		return body.run();
	}

	/**
	 * What runs inside the frame.
	 */
	interface Body {

		@Nullable Object run() throws Throwable;

	}

}
