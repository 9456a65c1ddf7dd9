package io.macula.gossip.leader.gate;

import io.macula.gossip.leader.LeaderOnly;

/**
 * A {@link LeaderOnly} method that Spring calls on this instance: a scheduled one or a
 * start-up task.
 *
 * @param name the name by which all instances know it
 * @param startUpTask whether it runs once
 */
public record DeclaredJob(String name, boolean startUpTask) {
}
