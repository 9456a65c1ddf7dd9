package io.macula.gossip.leader.gate;

import org.jspecify.annotations.Nullable;

/**
 * The name by which all instances know a scheduler's task. Tasks with the same name count
 * as one, because the order in which they are registered differs between instances.
 *
 * @param value the task's description and its schedule
 * @param cron its cron expression, if it has one
 */
public record TaskName(String value, @Nullable String cron) {
}
