package io.macula.gossip.leader.job;

import org.jspecify.annotations.Nullable;

/**
 * Marks the stack of a thread that is inside a job.
 */
final class JobFrame {

	private JobFrame() {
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
