/**
 * Queries about the application's classes and context.
 */
@Internal
@NullMarked
package io.macula.gossip.support.context;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
