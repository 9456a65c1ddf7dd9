/**
 * Delivers events and messages to the application's listeners and handlers.
 */
@Internal
@NullMarked
package io.macula.gossip.service.dispatch;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
