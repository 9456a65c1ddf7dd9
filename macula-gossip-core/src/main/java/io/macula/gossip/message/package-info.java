/**
 * Converts Java values to messages and back. Types are preserved between JVM nodes, and
 * other nodes receive plain terms. No I/O and no threads.
 */
@Internal
@NullMarked
package io.macula.gossip.message;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
