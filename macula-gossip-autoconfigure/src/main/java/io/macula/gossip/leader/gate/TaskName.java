package io.macula.gossip.leader.gate;

/**
 * The name by which all instances know a scheduler's task. Tasks with the same name count
 * as one, because the order in which they are registered differs between instances.
 *
 * @param value the task's description and its schedule
 */
public record TaskName(String value) {
}
