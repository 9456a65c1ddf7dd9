/**
 * Encodes and decodes announcements, leave messages, challenges and responses, without
 * I/O.
 */
@Internal
@NullMarked
package io.macula.gossip.announcement;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
