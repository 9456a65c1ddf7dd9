package io.macula.gossip.feature;

import io.macula.gossip.GossipClusterService;
import org.jspecify.annotations.Nullable;

/**
 * A feature's bean that has work to finish before its node leaves. Called by the thread
 * that closes the context.
 */
public interface ShutdownParticipant {

	/**
	 * Return when its last step runs among those of the others.
	 */
	Stage shutdownStage();

	/**
	 * The context has begun to close, and its node is about to drain.
	 */
	default void closing() {
	}

	/**
	 * Stay active beyond Spring's lifecycle phases, if this bean belongs to the node.
	 * @return the step that runs just before the node leaves, or {@code null}
	 */
	@Nullable Runnable takeOver(GossipClusterService service);

	/**
	 * The lifecycle phases are over, and no executor has a task.
	 */
	default void destroyingExecutors() {
	}

	/**
	 * Return whether the node must stay until the executors have been destroyed.
	 */
	default boolean hasRunningJobs() {
		return false;
	}

	/**
	 * The order of the last steps.
	 */
	enum Stage {

		/** The application's work ends. It may still publish. */
		WORK,

		/** What has been published is sent. */
		SENDING

	}

}
