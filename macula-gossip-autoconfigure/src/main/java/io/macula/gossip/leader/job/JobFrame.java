package io.macula.gossip.leader.job;

import org.jspecify.annotations.Nullable;

/**
 * Marks the stack of a thread that is inside a job.
 */
final class JobFrame {

	private JobFrame() {
	}

	/**
	 * Return whether this thread is in a job, which has passed the checks for its event.
	 */
	static boolean isActive() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.anyMatch((frame) -> frame.getClassName().equals(JobFrame.class.getName())
					&& frame.getMethodName().equals("run")));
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
