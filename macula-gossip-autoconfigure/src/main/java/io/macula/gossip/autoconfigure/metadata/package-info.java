/**
 * Collects the metadata that a node publishes about its application.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.metadata;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
