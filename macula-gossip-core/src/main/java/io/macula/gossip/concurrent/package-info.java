/**
 * Thread factories, and error handling that keeps threads and shutdown going.
 */
@Internal
@NullMarked
package io.macula.gossip.concurrent;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
