/**
 * Auto-configuration for the discovery of Hazelcast members.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.hazelcast;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
