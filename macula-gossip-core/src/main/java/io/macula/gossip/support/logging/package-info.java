/**
 * Keeps diagnostics from doing harm. Start at {@code LogText}, which sanitizes text from
 * other nodes so that it cannot forge a log line. {@code ListenerWatch} reports a
 * listener that blocks the delivery of events.
 */
@Internal
@NullMarked
package io.macula.gossip.support.logging;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
