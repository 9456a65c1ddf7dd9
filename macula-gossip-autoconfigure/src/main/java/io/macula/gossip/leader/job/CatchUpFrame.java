package io.macula.gossip.leader.job;

/**
 * Marks the stack of a thread that makes a catch-up run, for {@link Caller}.
 */
final class CatchUpFrame {

	private CatchUpFrame() {
	}

	static void run(Runnable catchUp) {
		catchUp.run();
	}

}
